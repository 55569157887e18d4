// The space-time diagram: a lane for each node, and a row for each move, from top to bottom.
// Labels are ordinary text beside the lanes, which wraps; the lines are drawn where the rows end up.

import { $, classes, colourOf, html, svg } from "./dom.js";
import { DEPARTURE_MARK, FACT_MARK, markedMoves } from "./explanation.js";

const ROWS_MAX = 300;
const DETAILS_MAX = 160; // characters; longer details are shown only for the current move
const NODES_MAX = 4; // with more, a round takes so many moves that each gets only one line

/** Draws the rows of `state`; those from `at` on lie in the future. */
export function drawDiagram(state, at, goTo) {
  const view = $("#diagram");
  const isCrowded = state.nodes.length > NODES_MAX;
  $("main").classList.toggle("crowded", isCrowded);
  const firstLine = isCrowded ? 8 : 13; // pixels from the top of a row to the middle of its first line
  const step = Math.min(40, (0.4 * view.clientWidth) / state.nodes.length);
  const x = (lane) => 6 + (lane + 0.5) * step;
  view.style.setProperty("--lane", `${step}px`);
  view.style.setProperty("--lanes", `${12 + step * state.nodes.length}px`);
  const isNarrow = state.nodes.some((node) => 8 * node.name.length + 4 > step);
  $("#lanes").replaceChildren(...state.nodes.map((node) => html("b", { class: isNarrow && "upright" }, node.name)));

  const first = Math.max(0, at - ROWS_MAX + 50);
  const rows = state.rows.slice(first, first + ROWS_MAX);
  const marked = markedMoves(state);
  const items = rows.map((row, index) => label(row, first + index + 1, at, marked, goTo));
  $("#run ol").replaceChildren(...items);
  const bottom = $("#run ol").offsetHeight;
  const tops = items.map((item) => item.offsetTop + firstLine);
  const y = (move) => (move < first ? 0 : tops[move - first] ?? bottom);

  const lanes = state.nodes.map((_, lane) => svg("line", { class: "lane", x1: x(lane), x2: x(lane), y1: 0, y2: bottom }));
  const arrows = state.arrows
    .filter(({ sent, received }) => (received ?? sent) >= first && sent < first + rows.length)
    .map((each) => arrow(each, x, y, at));
  const dots = rows.map((row, index) => row.node !== null && dot(row, x(row.node), tops[index], first + index >= at));
  $("#run svg").replaceChildren(...lanes, ...arrows, ...dots.filter(Boolean));

  const current = y(at - 1);
  const room = Math.min(view.clientHeight - 40, Math.max(isCrowded ? 0 : 110, 40 + (items[at - 1 - first]?.offsetHeight ?? 0)));
  if (current < view.scrollTop || current > view.scrollTop + view.clientHeight - room) {
    view.scrollTop = current - view.clientHeight + room + 20;
  }
}

function label(row, number, at, marked, goTo) {
  const isFact = marked.facts.has(number - 1);
  const isDeparture = marked.departures.has(number - 1);
  const style = classes(isFact && "fact", isDeparture && "departure", number === at && "current", number > at && "future", (row.node === null || row.crash) && "fault");
  const details = row.details.join(" · ");
  const showsDetails = details && (number === at || details.length <= DETAILS_MAX);
  return html("li", { class: style, title: `Go to move ${number}: ${[row.title, ...row.outputs].join(" · ")}`, onclick: () => goTo(number) },
    html("span", { class: "number" }, String(number)),
    html("div", {},
      isFact && html("span", { class: "badge fact" }, `${FACT_MARK} violation`),
      isDeparture && html("span", { class: "badge departure" }, `${DEPARTURE_MARK} mutant`),
      html("b", {}, row.title),
      row.outputs.map((text) => html("span", { class: "output" }, text)),
      showsDetails && html("small", {}, details)));
}

function arrow({ source, target, sent, received, name, in_flight, forged }, x, y, at) {
  const arrived = received !== null;
  const from = { x: x(source), y: y(sent) };
  // A message that has not arrived ends short of its lane: in a ring if it is in flight, and in a cross if it was lost.
  const to = arrived ? { x: x(target), y: y(received) } : { x: x(target) - 7 * Math.sign(target - source || -1), y: from.y + 16 };
  const bend = source === target ? 14 : 0;
  const control = { x: (from.x + to.x) / 2 + bend, y: (from.y + to.y) / 2 };
  const degrees = (Math.atan2(to.y - control.y, to.x - control.x) * 180) / Math.PI;
  let end = svg("path", { d: "M-3-3L3 3M-3 3L3-3" });
  if (arrived) end = svg("path", { class: "head", d: "M-4 0L-11-3L-11 3Z", transform: `rotate(${degrees})` });
  else if (in_flight) end = svg("circle", { r: 2.5 });
  const style = classes("arrow", colourOf(name), !arrived && "open", forged && "forged", (received ?? sent) >= at && "future");
  return svg("g", { class: style },
    svg("path", { class: "shaft", d: `M${from.x} ${from.y}Q${control.x} ${control.y} ${to.x} ${to.y}` }),
    svg("g", { transform: `translate(${to.x} ${to.y})` }, end));
}

function dot(row, x, y, isFuture) {
  const future = isFuture && "future";
  if (row.crash) return svg("path", { class: classes("crash", future), d: `M${x - 5} ${y - 5}l10 10m0-10l-10 10` });
  const hasOutput = row.outputs.length > 0;
  return svg("circle", { class: classes("dot", hasOutput && "emits", future), cx: x, cy: y, r: hasOutput ? 5 : 3.5 });
}
