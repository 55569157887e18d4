// The verdict of `quorate doctor`, and all that comes from the replicas' own reports.

import { Poller } from "./api.js";
import { $, html, render } from "./dom.js";
import * as format from "./format.js";
import { Pager } from "./pager.js";
import { Traffic } from "./traffic.js";
import { badge, code, empty, heading, more, note, prose } from "./widgets.js";

const INTERVAL_MS = 1000;
const FINDINGS_SHOWN = 3;
const CHECKING = { word: "Checking", tone: "plain", findings: [] };

export class Cluster {
  #showsAll = false;
  #health = CHECKING;
  #pager = new Pager("problems", () => this.#drawAlerts());
  #traffic = new Traffic();
  #poller = new Poller("cluster", INTERVAL_MS, (response) => this.#show(response));

  refresh() {
    return this.#poller.refresh();
  }

  #show({ data, error }) {
    // A response is often slow because of the very problem that the header shows, so that stays.
    if (error?.code !== "PENDING") this.#health = error ? failure(error) : data.health;
    else if (this.#health.tone === "good" || this.#health.word === "Disconnected" || document.hidden) this.#health = CHECKING;
    const { word, tone } = this.#health;
    document.body.classList.toggle("outdated", Boolean(error));
    document.title = document.hidden ? "Quorate" : `${word} · Quorate`;
    render($("#health"), badge(word, tone));
    this.#drawAlerts();
    if (error) return;
    render($("#name"), data.name);
    document.body.classList.toggle("without-replicas", !data.replicas);
    document.body.classList.toggle("byzantine", Boolean(data.is_byzantine));
    if (!data.replicas) return render($("#replicas"), data.servers.map(serverCard));
    render($("#replicas"), data.replicas.map((replica) => replicaCard(replica, data)));
    render($("#events"), heading("Recent events"), html("div", { class: "content" }, eventList(data)));
    this.#traffic.add(data);
  }

  #drawAlerts() {
    const { findings, tone } = this.#health;
    const list = (shown) => shown.map((finding) => alert(finding, tone));
    const showAll = () => {
      this.#showsAll = true;
      this.#drawAlerts();
    };
    if (this.#showsAll) render($("#alerts"), this.#pager.show(findings, ({ problem }) => problem, list));
    else render($("#alerts"), list(findings.slice(0, FINDINGS_SHOWN)), more(findings.length - FINDINGS_SHOWN, showAll));
  }
}

const alert = ({ problem, remedy, is_warning }, tone) =>
  html("p", { class: `alert ${is_warning ? "plain" : tone}` }, prose(problem), remedy && note("→ ", prose(remedy)));

/** The verdict for an error. Unless the server is gone, the error is the store's. */
const failure = ({ code, message }) => ({
  word: code === "DISCONNECTED" ? "Disconnected" : "Unavailable",
  tone: "bad",
  findings: [{ problem: message }],
});

const fact = ([name, value]) => html("div", {}, html("dt", {}, name), html("dd", {}, value));

/** A row of `quorate status`. */
function serverCard({ endpoint, role, ...facts }) {
  const tone = role === "primary" ? "accent" : "bad";
  return html(
    "article",
    { class: `card replica ${tone}` },
    html("div", { class: "heading" }, html("h2", {}, "Database"), code(endpoint), badge(role, tone)),
    html("dl", {}, Object.entries(facts).map(fact)),
  );
}

function replicaCard(replica, { leader }) {
  const { node, endpoint, role, caught_at } = replica;
  const tone = !role || caught_at ? "bad" : node === leader ? "accent" : leader ? "plain" : "warn";
  const facts = {
    Lag: replica.lag ? `${format.count(replica.lag)} behind` : "none",
    Revision: format.count(replica.revision),
    Clients: replica.clients !== null && html("span", { title: "This dashboard counts as a client, too." }, format.count(replica.clients)),
    "Disk free": format.bytes(replica.disk_free),
  };
  return html(
    "article",
    { class: `card replica ${tone}`, "data-key": endpoint, "data-node": node },
    html("div", { class: "heading" }, html("h2", {}, node || "?"), code(endpoint), badge(role ?? replica.state, tone)),
    role ? html("dl", {}, Object.entries(facts).filter(([, value]) => value).map(fact)) : note(replica.error),
    caught_at && html("p", { class: "caught" }, badge("faulty", "bad"), note(`caught lying at ${format.clock(caught_at)}`)),
  );
}

function eventList({ events, replicas }) {
  if (!replicas.some(({ role }) => role)) return empty("The events are unknown, because no replica has reported its own.");
  if (!events.length) return empty("The replicas report no events.");
  const item = ({ time, node, text }) =>
    html("li", { class: "event", "data-key": `${time} ${node}` }, html("time", {}, format.clock(time)), badge(node), html("span", {}, prose(text)));
  return html("ol", { class: "list" }, events.map(item));
}
