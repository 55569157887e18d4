// The backlog of each outbox, and the branches of two-phase commits that are in doubt.

import { html } from "./dom.js";
import * as format from "./format.js";
import { Panel } from "./panel.js";
import { badge, code, empty, note, row, table } from "./widgets.js";

const HEADINGS = ["Name", "State", "Waiting", "What to do"];
const IDS_SHOWN = 3;
const LATE_S = 60;

const total = (statuses, field) => statuses.reduce((sum, status) => sum + (status[field] ?? 0), 0);

export class Transactions extends Panel {
  constructor() {
    super("transactions", "Outboxes and transactions");
  }

  summary(statuses) {
    if (!statuses.length) return "";
    const messages = format.plural(total(statuses, "backlog"), "message");
    return `${messages} waiting, ${format.count(total(statuses, "count"))} in doubt`;
  }

  content(statuses) {
    if (!statuses.length) {
      return empty("Nothing to show. See ", code("quorate.sql.Outbox"), " and ", code("quorate.sql.Coordinator"), ".");
    }
    return table(HEADINGS, statuses.map((status) => (status.type === "outbox" ? outbox : database)(status)));
  }
}

function outbox({ name, backlog, oldest, dead }) {
  const isLate = oldest && format.age(oldest) > LATE_S;
  const problems = [dead > 0 && badge(`${format.count(dead)} dead`, "bad"), isLate && badge("late", "warn")];
  const advice = dead > 0
    ? ["List them with ", code("quorate outbox list"), ", then retry or discard them."]
    : isLate && "Check the job of this name, and its log.";
  const cells = [
    [html("b", {}, name), note("outbox")],
    problems.some(Boolean) ? problems : badge(backlog ? "delivering" : "empty", "good"),
    backlog > 0 && [format.plural(backlog, "message"), since(oldest)],
    advice,
  ];
  return row(`outbox ${name}`, cells, { "data-outbox": name });
}

function database({ name, count, oldest, ids }) {
  const cells = [
    [html("b", {}, name), note("database")],
    count ? badge("in doubt", "bad") : badge("nothing in doubt", "good"),
    count > 0 && [format.plural(count, "transaction"), since(oldest)],
    count > 0 && ["See ", code("quorate tx list"), ".", ids.slice(0, IDS_SHOWN).map((id) => note(id))],
  ];
  return row(`database ${name}`, cells, { "data-database": name });
}

const since = (oldest) => oldest && note(`the oldest for ${format.duration(format.age(oldest))}`);
