// The log of each replica as a row of slots. See replica_logs.py.

import { $, classes, html } from "./dom.js";

let newest; // the last slot that was in use

export function drawLogs({ logs }) {
  $("#logs").hidden = !logs;
  if (!logs) return;
  const { slots, rows, legend, note } = logs;
  $("#log-note").textContent = note;
  const cell = ({ status, value, vote }, index) => {
    const facts = [value, legend[status] ?? status, vote].filter(Boolean);
    return html("td", { class: status, title: `Slot ${slots[index]}: ${facts.join(", ")}` }, value);
  };
  const row = ({ name, role, leads, cells }) =>
    html("tr", { class: classes(leads && "leads", role === "down" && "down"), "data-replica": name },
      html("th", { scope: "row" }, name, " ", html("small", {}, role)),
      cells.map(cell));
  $("#legend").replaceChildren(
    ...Object.entries(legend).map(([status, words]) => html("li", {}, html("i", { class: status }), words)));
  $("#logs table").replaceChildren(
    html("thead", {}, html("tr", {}, ["slot", ...slots].map((slot) => html("th", { scope: "col" }, slot)))),
    html("tbody", {}, rows.map(row)));

  // A narrow screen has room for only a few slots, so follow the newest one.
  const column = Math.max(...rows.map(({ cells }) => cells.findLastIndex(({ status }) => status !== "empty")));
  if (slots[column] === newest) return;
  newest = slots[column];
  const view = $("#logs > div");
  const heading = $("#logs thead tr").cells[column + 1];
  view.scrollLeft = heading.offsetLeft + heading.offsetWidth - view.clientWidth;
}
