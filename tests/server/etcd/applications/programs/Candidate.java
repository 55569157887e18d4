import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.election.LeaderResponse;
import io.etcd.jetcd.support.Observers;
import java.util.Scanner;
import java.util.concurrent.ExecutionException;

/**
 * Calls jetcd's election client. Arguments: the name of the election, and the endpoints.
 *
 * <p>Each line of the input is a call, such as "campaign VALUE". Its result is printed after the
 * name of the call, and each observed leader after "observed".
 */
public class Candidate implements Election.Listener {
  private final Client etcd;
  private final Election election;
  private final ByteSequence name;
  private final long lease;
  private LeaderKey key;

  Candidate(Client etcd, String name) throws Exception {
    this.etcd = etcd;
    this.election = etcd.getElectionClient();
    this.name = bytes(name);
    this.lease = etcd.getLeaseClient().grant(120).get().getID();
    etcd.getLeaseClient().keepAlive(lease, Observers.observer(response -> {}));
  }

  public static void main(String[] args) throws Exception {
    try (var etcd = Client.builder().endpoints(args[1].split(",")).build()) {
      var candidate = new Candidate(etcd, args[0]);
      for (var input = new Scanner(System.in); input.hasNext(); ) {
        var call = input.next();
        try {
          System.out.println(call + " " + candidate.call(call, bytes(input.nextLine().strip())));
        } catch (ExecutionException error) {
          System.out.println(call + " " + error.getCause().getClass().getSimpleName());
        }
      }
    }
  }

  String call(String call, ByteSequence value) throws Exception {
    switch (call) {
      case "campaign" -> key = election.campaign(name, lease, value).get().getLeader();
      case "proclaim" -> election.proclaim(key, value).get();
      case "resign" -> election.resign(key).get();
      case "observe" -> election.observe(name, this);
      case "leader" -> {
        return election.leader(name).get().getKv().getValue().toString(UTF_8);
      }
      case "token" -> {
        var found = etcd.getKVClient().get(bytes("quorate/token/").concat(key.getKey())).get();
        return found.getKvs().isEmpty() ? "null" : found.getKvs().get(0).getValue().toString(UTF_8);
      }
      default -> throw new IllegalArgumentException(call);
    }
    return "ok";
  }

  @Override
  public void onNext(LeaderResponse response) {
    System.out.println("observed " + response.getKv().getValue().toString(UTF_8));
  }

  @Override
  public void onError(Throwable error) {
    System.out.println("observed " + error);
  }

  @Override
  public void onCompleted() {
    System.out.println("observed the end of the stream");
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }
}
