// Closes etcd3's client while a put is in flight, so that it sends GOAWAY before the response.
// Arguments: an endpoint, and the number of attempts. Prints the outcome of each.
import { Etcd3 } from "etcd3";

const [hosts, attempts] = process.argv.slice(2);
for (let attempt = 0; attempt < Number(attempts); attempt++) {
  const etcd = new Etcd3({ hosts });
  await etcd.get("connect");
  const put = etcd.put(`closing/${attempt}`).value("written").exec();
  await new Promise(setImmediate);
  etcd.close();
  console.log(await put.then(() => "ok", String));
}
