// The verdict of `quorate doctor`, and all that comes from the replicas' own reports.

import { Poller } from "./api.js";
import { $, html, render } from "./dom.js";
import * as format from "./format.js";
import { Traffic } from "./traffic.js";
import { badge, code, empty, heading, more, note, prose } from "./widgets.js";

const INTERVAL_MS = 1000;
const FINDINGS_SHOWN = 3;
const CHECKING = { word: "Checking", tone: "plain", findings: [] };

export class Cluster {
  #showsAll = false;
  #health = CHECKING;
  #traffic = new Traffic();
  #poller = new Poller("cluster", INTERVAL_MS, (response) => this.#show(response));

  refresh() {
    return this.#poller.refresh();
  }

  #show({ data, error }) {
    // A response is often slow because of the very problem that the header shows, so that stays.
    if (error?.code !== "PENDING") this.#health = error ? disconnection(error) : data.health;
    else if (this.#health.tone === "good" || document.hidden) this.#health = CHECKING;
    const { word, tone, findings } = this.#health;
    document.body.classList.toggle("outdated", Boolean(error));
    document.body.classList.toggle("disconnected", word === "Disconnected");
    document.title = document.hidden ? "Quorate" : `${word} · Quorate`;
    render($("#health"), badge(word, tone));
    render($("#alerts"), this.#alerts(findings, tone));
    if (error) return;
    render($("#name"), data.name);
    document.body.classList.toggle("without-replicas", !data.replicas);
    if (!data.replicas) return render($("#replicas"), data.servers.map(serverCard));
    render($("#replicas"), data.replicas.map((replica) => replicaCard(replica, data)));
    render($("#events"), heading("Recent events"), html("div", { class: "content" }, eventList(data.events)));
    this.#traffic.add(data.replicas, data.surveyed_at);
  }

  #alerts(findings, tone) {
    const shown = this.#showsAll ? findings : findings.slice(0, FINDINGS_SHOWN);
    const onclick = () => {
      this.#showsAll = true;
      this.refresh();
    };
    return [shown.map((finding) => alert(finding, tone)), more(findings.length - shown.length, onclick)];
  }
}

const alert = ({ problem, remedy, is_warning }, tone) =>
  html("p", { class: `alert ${is_warning ? "plain" : tone}` }, prose(problem), remedy && note("→ ", prose(remedy)));

const disconnection = ({ message }) => ({ word: "Disconnected", tone: "bad", findings: [{ problem: message }] });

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
    html("div", { class: "heading" }, html("h2", {}, node || "?"), code(endpoint), badge(role ?? replica.state, tone)),
    role ? html("dl", {}, Object.entries(facts).map(fact)) : note(replica.error),
  );
}

function eventList(events) {
  if (!events.length) return empty("Nothing has happened yet.");
  const item = ({ time, node, text }) =>
    html("li", { class: "event", "data-key": `${time} ${node}` }, html("time", {}, format.clock(time)), badge(node), html("span", {}, prose(text)));
  return html("ol", { class: "list" }, events.map(item));
}
