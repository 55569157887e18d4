// Writes the next invoice while it holds the lock "invoices".
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import grpc from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";
import { Etcd3 } from "etcd3";
import pg from "pg";

const UPSERT = `INSERT INTO quorate_fence (name, token) VALUES ($1, $2)
  ON CONFLICT (name) DO UPDATE SET token = excluded.token WHERE quorate_fence.token `;
const { Lock } = grpc.loadPackageDefinition(loadSync(`${import.meta.dirname}/lock.proto`)).v3lockpb;
const hosts = process.env.ETCDCTL_ENDPOINTS.split(",");

// Calls the Lock service, because etcd3's own lock() is a different lock.
// If a replica fails, retry with the same lease, which keeps its place in the queue.
async function acquire(name, lease) {
  for (let attempt = 0; ; attempt++) {
    const { host } = new URL(hosts[attempt % hosts.length]);
    const service = new Lock(host, grpc.credentials.createInsecure());
    try {
      return (await promisify(service.lock).call(service, { name: Buffer.from(name), lease })).key;
    } catch (error) {
      if (error.code !== grpc.status.UNAVAILABLE) throw error;
      await sleep(1000);
    } finally {
      service.close();
    }
  }
}

async function fence(db, condition, name, value) {
  const { rowCount } = await db.query(UPSERT + condition, [name, value]);
  if (rowCount !== 1) throw new Error(`the fence ${name} rejected ${value}`);
}

async function writeInvoice(held) {
  const db = new pg.Client(process.env.DATABASE_URL);
  await db.connect();
  try {
    await db.query("BEGIN");
    await fence(db, "= excluded.token", `${held.fence}.id`, held.lineage);
    await fence(db, "<= excluded.token", held.fence, held.token);
    const { rows } = await db.query("SELECT count(*) + 1 AS number FROM invoices");
    await db.query("INSERT INTO invoices VALUES ($1, $2)", [rows[0].number, held.token]);
    await db.query("COMMIT");
  } finally {
    await db.end(); // rolls back unless committed
  }
}

const etcd = new Etcd3({ hosts });
const lease = etcd.lease(Number(process.env.LOCK_TTL));
try {
  const key = await acquire("invoices", await lease.grant());
  const held = await etcd.get(`quorate/token/${key}`).json();
  if (held === null) throw new Error("the lease has expired");
  await writeInvoice(held);
} finally {
  await lease.revoke().catch(console.error); // releases the lock
  etcd.close();
}
