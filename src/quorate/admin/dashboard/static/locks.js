// Locks and semaphores, each with its holders and its queue of waiters.

import { html } from "./dom.js";
import * as format from "./format.js";
import { Panel } from "./panel.js";
import { badge, code, more, note } from "./widgets.js";

const SHARED_PERMITS = 2 ** 31 - 1;
const WAITERS_SHOWN = 5;

export class Locks extends Panel {
  #unfolded = new Set();

  constructor() {
    super("locks", "Locks");
  }

  summary(locks) {
    const waiting = locks.reduce((sum, lock) => sum + lock.waiters.length, 0);
    return `${format.count(locks.length)} held, ${format.plural(waiting, "waiter")}`;
  }

  content(locks) {
    if (!locks.length) return this.none("locks", "lock", "Try ", code("quorate lock demo -- sleep 60"), ".");
    // A job has a lock for each of its shards, and these would hide the few for which somebody waits.
    const ordered = locks.toSorted((a, b) => !a.waiters.length - !b.waiters.length);
    return html("ul", { class: "list" }, ordered.map((lock) => this.#item(lock)));
  }

  #item({ name, holders, waiters }) {
    const permits = holders[0].process.permits;
    const usage = permits === SHARED_PERMITS ? "shared" : `${holders.length} of ${permits} permits`;
    const shown = this.#unfolded.has(name) ? waiters : waiters.slice(0, WAITERS_SHOWN);
    const rest = more(waiters.length - shown.length, () => {
      this.#unfolded.add(name);
      this.draw();
    });
    return html(
      "li",
      { class: "lock", "data-key": name },
      html("div", {}, html("b", {}, name), permits > 1 && note(usage)),
      html(
        "ol",
        {},
        holders.map((entry) => contender(entry, badge("holding", "good"))),
        shown.map((entry) => contender(entry, badge(entry.process.permits === SHARED_PERMITS ? "waiting (shared)" : "waiting"))),
        rest && html("li", {}, rest),
      ),
    );
  }
}

const contender = ({ process, token }, state) =>
  html(
    "li",
    { "data-key": token, title: `Fencing token ${token}` },
    state,
    code(format.processName(process)),
    note(`queued ${format.relative(process.since)}`),
  );
