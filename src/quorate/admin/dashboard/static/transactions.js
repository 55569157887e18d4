// The backlog of each outbox, and the branches of two-phase commits that are in doubt.

import { html } from "./dom.js";
import * as format from "./format.js";
import { Panel } from "./panel.js";
import { badge, code, empty, note, row, table } from "./widgets.js";

const HEADINGS = ["Name", "State", "Waiting", "What to do"];
const IDS_SHOWN = 3;
const LATE_S = 60;
const OLD_S = 60; // three times `RENEW_S` in sql/status.py

const total = (reports, field) => reports.reduce((sum, report) => sum + (report[field] ?? 0), 0);

/** Why a report may not be true any more, or false. Quorate 0.4.0 writes reports without a time. */
function doubtAbout({ type, time, has_relay }) {
  if (has_relay === false) return "no relay";
  if (time === null) return type !== "outbox" && "age unknown";
  return format.age(time) > OLD_S && "old report";
}

export class Transactions extends Panel {
  constructor() {
    super("transactions", "Outboxes and transactions");
  }

  summary(reports) {
    if (!reports.length) return "";
    const old = reports.filter(doubtAbout).length;
    if (old) return `${format.count(old)} of ${format.plural(reports.length, "report")} not up to date`;
    const messages = format.plural(total(reports, "backlog"), "message");
    return `${messages} waiting, ${format.count(total(reports, "count"))} in doubt`;
  }

  content(reports) {
    if (!reports.length) {
      return empty("Nothing to show. See ", code("quorate.sql.Outbox"), " and ", code("quorate.sql.Coordinator"), ".");
    }
    const textOf = (report) => [report.name, ...labelsOf(report).map(([text]) => text)].join("\n");
    const rowOf = (report) => (report.type === "outbox" ? outbox : database)(report);
    return this.pager.show(reports, textOf, (page) => table(HEADINGS, page.map(rowOf)));
  }
}

const isLate = ({ type, oldest }) => type === "outbox" && oldest && format.age(oldest) > LATE_S;

/** The text and the tone of each badge. Only a current report without a problem is green. */
function labelsOf(report) {
  const { type, backlog, dead, count } = report;
  const doubt = doubtAbout(report);
  const problems = [
    doubt && [doubt, "warn"],
    count > 0 && ["in doubt", "bad"],
    dead > 0 && [`${format.count(dead)} dead`, "bad"],
    isLate(report) && ["late", "warn"],
  ].filter(Boolean);
  const calm = type !== "outbox" ? "nothing in doubt" : backlog ? "delivering" : "empty";
  return problems.length ? problems : [[calm, "good"]];
}

const stateOf = (report) => [
  labelsOf(report).map((label) => badge(...label)),
  note(report.time === null ? "reported at an unknown time" : `reported ${format.relative(report.time)}`),
];

function waiting(report, number, noun) {
  if (doubtAbout(report)) return ["unknown", note(`${format.plural(number, noun)} in the last report`)];
  const age = report.oldest && note(`the oldest for ${format.duration(format.age(report.oldest))}`);
  return number > 0 && [format.plural(number, noun), age];
}

function outbox(report) {
  const { name, backlog, dead, has_relay } = report;
  const advice = [
    has_relay
      ? (doubtAbout(report) || isLate(report)) && "Check the job of this name, and its log. "
      : "Nothing is delivered or counted. Start a worker with the relay, or resume the job of this name. ",
    dead > 0 && ["List the dead messages with ", code("quorate outbox list"), ", then retry or discard them."],
  ];
  const cells = [[html("b", {}, name), note("outbox")], stateOf(report), waiting(report, backlog, "message"), advice];
  return row(`outbox ${name}`, cells, { "data-outbox": name });
}

function database(report) {
  const { name, count, ids } = report;
  const advice = [
    doubtAbout(report) && "Check that a coordinator of this database is running. ",
    count > 0 && ["See ", code("quorate tx list"), ".", ids.slice(0, IDS_SHOWN).map((id) => note(id))],
  ];
  const cells = [[html("b", {}, name), note("database")], stateOf(report), waiting(report, count, "transaction"), advice];
  return row(`database ${name}`, cells, { "data-database": name });
}
