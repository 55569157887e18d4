// A line chart of the recent past.

import { html, svg } from "./dom.js";
import * as format from "./format.js";
import { heading } from "./widgets.js";

export const SPAN_MAX_S = 600;
const SPANS_S = [30, 60, 120, 300, SPAN_MAX_S];
const SIZE = 100;

/**
 * Draws `points`, each of which has a `time` in seconds and a value for each name in `series`. A
 * value that is null leaves a gap. `label` turns a value into text, and `floor` is the least
 * value at the top of the axis.
 */
export function chart({ title, unit, points, series, label, floor }) {
  const end = points.at(-1)?.time ?? 0;
  const span = SPANS_S.find((seconds) => seconds >= end - (points[0]?.time ?? 0)) ?? SPAN_MAX_S;
  const top = roundUp(Math.max(floor, ...points.flatMap((point) => series.map((name) => point[name]))));
  const x = (point) => SIZE * (1 - (end - point.time) / span);
  const lines = series.map((name, index) => {
    const y = (point) => SIZE * (1 - point[name] / top);
    return svg("g", { class: `series-${index}` }, stretches(points, name).map((part) => line(part, x, y)));
  });
  const legend = series.map((name, index) => {
    const latest = points.at(-1)?.[name] ?? null;
    return html("li", { class: `series-${index}` }, name, html("b", {}, latest === null ? "–" : label(latest)));
  });
  const grid = [0, SIZE / 2, SIZE].map((y) => svg("line", { x1: 0, x2: SIZE, y1: y, y2: y }));
  const frame = { viewBox: `0 0 ${SIZE} ${SIZE}`, preserveAspectRatio: "none", role: "img", "aria-label": title };
  return [
    heading(title, html("small", {}, unit), html("ul", { class: "legend" }, legend)),
    html(
      "div",
      { class: "chart" },
      axis("y", [top, top / 2, 0].map(label)),
      svg("svg", frame, grid, lines),
      axis("x", [`${format.duration(span)} ago`, "now"]),
    ),
  ];
}

const axis = (name, labels) => html("div", { class: name }, labels.map((text) => html("span", {}, text)));

function line(points, x, y) {
  const path = points.map((point) => `${x(point)},${y(point)}`).join(" ");
  return [
    svg("polygon", { points: `${x(points[0])},${SIZE} ${path} ${x(points.at(-1))},${SIZE}` }),
    svg("path", { d: `M${path} h0` }), // h0 gives a single point its round cap
  ];
}

/** The runs of consecutive points that have a value. */
function stretches(points, name) {
  const found = [[]];
  for (const point of points) {
    if (point[name] === null) found.push([]);
    else found.at(-1).push(point);
  }
  return found.filter((part) => part.length);
}

function roundUp(value) {
  const magnitude = 10 ** Math.floor(Math.log10(value));
  return magnitude * [1, 2, 3, 4, 6, 8, 10].find((step) => step * magnitude >= value);
}
