// All that comes from the replicas' own reports, which need no leader.

import { Poller } from "./api.js";
import { $, html, render } from "./dom.js";
import * as format from "./format.js";
import { Traffic } from "./traffic.js";
import { badge, code, empty, heading, note } from "./widgets.js";

const INTERVAL_MS = 1000;

export class Cluster {
  #traffic = new Traffic();
  #poller = new Poller("cluster", INTERVAL_MS, (response) => this.#show(response));

  refresh() {
    return this.#poller.refresh();
  }

  #show({ data, error }) {
    const { word, tone, problem } = error ? disconnection(error) : healthOf(data);
    document.body.classList.toggle("disconnected", Boolean(error));
    document.title = `${word} · Quorate`;
    render($("#health"), badge(word, tone));
    render($("#alerts"), problem && alert(problem, tone), data?.warnings.map((text) => alert(text, "warn")));
    if (error) return;
    render($("#name"), data.name);
    document.body.classList.toggle("without-replicas", !data.replicas);
    if (!data.replicas) return render($("#replicas"), data.servers.map((server) => serverCard(server, data)));
    render($("#replicas"), data.replicas.map((replica) => replicaCard(replica, data)));
    render($("#events"), heading("Recent events"), html("div", { class: "content" }, eventList(data.events)));
    this.#traffic.add(data.replicas);
  }
}

const alert = (text, tone) => html("p", { class: `alert ${tone}` }, text);

const disconnection = ({ message }) => ({ word: "Disconnected", tone: "bad", problem: message });

function healthOf({ replicas, leader, rejection, available }) {
  if (!replicas) return available ? { word: "Healthy", tone: "good" } : { word: "Unreachable", tone: "bad" };
  const responding = replicas.filter((replica) => replica.role).length;
  const share = `${responding} of ${format.plural(replicas.length, "replica")} ${responding === 1 ? "responds" : "respond"}`;
  if (!responding && rejection) return { word: "Rejected", tone: "bad", problem: rejection };
  if (!responding) {
    return { word: "Unreachable", tone: "bad", problem: "No replica responds. Is the cluster running?" };
  }
  if (!leader) {
    const problem = `The cluster has no leader: ${share}. Reads and writes wait until a majority elects one.`;
    return { word: "No leader", tone: "bad", problem };
  }
  if (responding < replicas.length) {
    return { word: "Degraded", tone: "warn", problem: `Only ${share}. The cluster works, and ${leader} leads.` };
  }
  return { word: "Healthy", tone: "good" };
}

const fact = ([name, value]) => html("div", {}, html("dt", {}, name), html("dd", {}, value));

/** A row of `quorate status`. */
function serverCard({ endpoint, role, ...facts }, { available }) {
  const tone = available ? "accent" : "bad";
  return html(
    "article",
    { class: `card replica ${tone}` },
    html("div", { class: "heading" }, html("h2", {}, "Database"), code(endpoint), badge(role, tone)),
    available && html("dl", {}, Object.entries(facts).map(fact)),
  );
}

function replicaCard(replica, { leader }) {
  const { node, endpoint, role } = replica;
  const tone = !role ? "bad" : node === leader ? "accent" : leader ? "plain" : "warn";
  const facts = {
    Lag: replica.lag ? `${format.count(replica.lag)} behind` : "none",
    Revision: format.count(replica.revision),
    Clients: format.count(replica.clients),
    "Disk free": format.bytes(replica.disk_free),
  };
  return html(
    "article",
    { class: `card replica ${tone}`, "data-key": endpoint, "data-node": node },
    html("div", { class: "heading" }, html("h2", {}, node || "?"), code(endpoint), badge(role || "no response", tone)),
    role ? html("dl", {}, Object.entries(facts).map(fact)) : note(replica.error),
  );
}

function eventList(events) {
  if (!events.length) return empty("Nothing has happened yet.");
  const item = ({ time, node, text }) =>
    html("li", { class: "event", "data-key": `${time} ${node}` }, html("time", {}, format.clock(time)), badge(node), html("span", {}, text));
  return html("ol", { class: "list" }, events.map(item));
}
