import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.support.Observers;
import io.grpc.Status;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.ExecutionException;

/** Writes the next invoice while it holds the lock "invoices". */
public class Invoice {
  static final String UPSERT = "INSERT INTO quorate_fence (name, token) VALUES (?, ?) "
      + "ON CONFLICT (name) DO UPDATE SET token = excluded.token WHERE quorate_fence.token ";

  record Grant(long token, long lineage, String fence) {}

  public static void main(String[] args) throws Exception {
    var endpoints = System.getenv("ETCDCTL_ENDPOINTS").split(",");
    try (var etcd = Client.builder().endpoints(endpoints).build()) {
      var leases = etcd.getLeaseClient();
      long lease = leases.grant(Long.parseLong(System.getenv("LOCK_TTL"))).get().getID();
      try (var renewal = leases.keepAlive(lease, Observers.observer(response -> {}))) {
        var key = bytes("quorate/token/").concat(acquire(etcd, "invoices", lease));
        var found = etcd.getKVClient().get(key).get().getKvs();
        if (found.isEmpty()) throw new IllegalStateException("the lease has expired");
        writeInvoice(new Gson().fromJson(found.get(0).getValue().toString(UTF_8), Grant.class));
      } finally {
        leases.revoke(lease).exceptionally(error -> null).get(); // releases the lock
      }
    }
  }

  /** If a replica fails, retries with the same lease, which keeps its place in the queue. */
  static ByteSequence acquire(Client etcd, String name, long lease) throws Exception {
    while (true) {
      try {
        return etcd.getLockClient().lock(bytes(name), lease).get().getKey();
      } catch (ExecutionException error) {
        if (Status.fromThrowable(error).getCode() != Status.Code.UNAVAILABLE) throw error;
        Thread.sleep(1000);
      }
    }
  }

  static void writeInvoice(Grant held) throws SQLException {
    try (var db = DriverManager.getConnection(System.getenv("JDBC_URL"))) {
      db.setAutoCommit(false); // closing rolls back unless committed
      fence(db, "= excluded.token", held.fence() + ".id", held.lineage());
      fence(db, "<= excluded.token", held.fence(), held.token());
      var next = db.createStatement().executeQuery("SELECT count(*) + 1 FROM invoices");
      next.next();
      var insert = db.prepareStatement("INSERT INTO invoices VALUES (?, ?)");
      insert.setLong(1, next.getLong(1));
      insert.setLong(2, held.token());
      insert.executeUpdate();
      db.commit();
    }
  }

  static void fence(Connection db, String condition, String name, long value) throws SQLException {
    try (var upsert = db.prepareStatement(UPSERT + condition)) {
      upsert.setString(1, name);
      upsert.setLong(2, value);
      if (upsert.executeUpdate() != 1) {
        throw new SQLException("the fence " + name + " rejected " + value);
      }
    }
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }
}
