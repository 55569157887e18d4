// Draws why a property is violated, logs as rows of slots, and the source of the current step.

import { $, classes, html, prose } from "./dom.js";

export const FACT_MARK = "✱";
export const DEPARTURE_MARK = "≠";

/** Returns the moves that the first explanation refers to, as sets of indices. */
export function markedMoves({ explanations: [first] }) {
  const moves = (facts = []) => new Set(facts.map(({ step }) => step));
  return { facts: moves(first?.facts), departures: moves(first?.mutation?.departures) };
}

/** Draws the explanations. One mistake often violates several properties, so all but the first are folded. */
export function drawExplanations([first, ...others], at, goTo) {
  $("main").classList.toggle("explained", Boolean(first));
  $("#explanations").hidden = !first;
  if (!first) return;
  $("#explanations").replaceChildren(
    html("div", {},
      violation(first, at, goTo),
      others.map((each) => html("details", {}, html("summary", {}, `Also violated: ${each.name}`), violation(each, at, goTo)))),
    first.mutation ? mutant(first.mutation, goTo) : "");
}

function violation({ name, statement, facts, context, logs, byzantine, move }, at, goTo) {
  const jump = html("button", { onclick: () => goTo(move) }, `Go to move ${move}`);
  return html("div", { class: "violation" },
    at < move
      ? html("h3", {}, `Violated later, at move ${move}: ${name}`, jump)
      : html("h3", {}, `Violated: ${name}`, html("small", {}, ` at move ${move}`)),
    html("p", {}, html("small", {}, "Required: "), prose(statement)),
    byzantine.length > 0 && html("p", {}, html("small", {}, "Byzantine: "), byzantine.join(", ")),
    factList(facts, "fact", FACT_MARK, goTo),
    context.length > 0 && html("small", {}, facts.length ? "The property also sees:" : "The property sees:"),
    factList(context, "context", "", goTo),
    logs.length > 0 &&
      html("dl", {}, logs.flatMap((log) => [html("dt", {}, `${log.role} ${log.field}`), html("dd", {}, slots(log))])));
}

function mutant({ name, summary, diff, departures }, goTo) {
  const style = { "-": "removed", "+": "added" };
  return html("div", { class: "mutation" },
    html("h3", {}, `Mutant: ${name}`),
    html("p", {}, prose(summary)),
    diff.length > 0 && html("small", {}, "Lines that differ (− original, + mutant):"),
    html("div", { class: "code" }, diff.map((line) => codeLine(line[0], line.slice(2), style[line[0]]))),
    factList(departures, "departure", DEPARTURE_MARK, goTo));
}

function factList(facts, style, mark, goTo) {
  return html("ul", { class: "facts" }, facts.map(({ text, step }) =>
    html("li", { class: style },
      step !== null && html("button", { onclick: () => goTo(step + 1) }, `${mark} move ${step + 1}`),
      html("span", {}, text))));
}

export function slots({ cells, omitted }) {
  return html("span", { class: "slots" },
    omitted > 0 && html("span", { title: `${omitted} earlier entries` }, "…"),
    cells.map(([number, text]) => html("span", { class: classes("slot", !text && "gap") }, html("i", {}, String(number)), text)));
}

/** Creates a line of code that wraps below its own indentation. */
function codeLine(margin, text, style) {
  const code = html("code", {}, text.trimStart());
  code.style.setProperty("--indent", `${(text.length - text.trimStart().length) / 2}ch`);
  return html("div", { class: style }, html("i", {}, margin), code);
}

export function drawSource({ source, run }) {
  $("#source").hidden = source.length === 0;
  $("#source summary").textContent = source.length ? `Code of move ${run.at}: ${source[0].name}` : "";
  $("#source > div").replaceChildren(...source.flatMap(({ name, file, first_line, lines, ran }) => [
    html("small", {}, `${name} in ${file}; the highlighted lines ran`),
    html("div", { class: "code" },
      lines.map((line, index) => codeLine(String(first_line + index), line, ran.includes(index) && "ran"))),
  ]));
}
