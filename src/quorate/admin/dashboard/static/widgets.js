// The parts that several panels use.

import { html } from "./dom.js";
import * as format from "./format.js";

/** A word on a coloured ground. The tone is "good", "warn", "bad", "accent" or "plain". */
export const badge = (text, tone = "plain") => html("span", { class: `badge ${tone}` }, text);

export const heading = (title, ...extras) =>
  html("div", { class: "heading" }, html("h2", {}, title), extras);

export const note = (...content) => html("small", {}, content);

export const code = (text) => html("code", {}, text);

/** A message of the server, in which commands are between backticks. */
export const prose = (text) => text.split("`").map((part, index) => (index % 2 ? code(part) : part));

/** The button that shows the rest of a list, if there is any. */
export const more = (count, onclick) =>
  count > 0 && html("button", { class: "link", onclick }, `and ${format.count(count)} more`);

export const empty = (...content) => html("p", { class: "empty" }, content);

/** A table. `rows` are made by `row`. On a narrow screen, each row becomes a block. */
export function table(headings, rows) {
  const head = html("tr", {}, headings.map((text) => html("th", {}, text)));
  const body = html("tbody", {}, rows);
  for (const { cells } of body.querySelectorAll(":scope > :not(.details)")) {
    headings.forEach((text, index) => (cells[index].dataset.label = text));
  }
  return html("table", {}, html("thead", {}, head), body);
}

/** A row. `key` names what the row shows, so that the row keeps its element when the list changes. */
export const row = (key, cells, attributes = {}) =>
  html("tr", { "data-key": `row ${key}`, ...attributes }, cells.map((cell) => html("td", {}, cell)));

/** The row that opens below the row with this key. */
export const details = (key, colspan, ...content) =>
  html("tr", { "data-key": `details ${key}`, class: "details" }, html("td", { colspan }, content));
