// Locks and semaphores, each with its holders and its queue of waiters.

import { html } from "./dom.js";
import * as format from "./format.js";
import { Pager } from "./pager.js";
import { Panel } from "./panel.js";
import { badge, code, more, note } from "./widgets.js";

const SHARED_PERMITS = 2 ** 31 - 1;
const FOLDED_MAX = 5; // of the holders, and of the waiters

export class Locks extends Panel {
  #unfolded = new Map(); // the pager of each lock whose whole queue is shown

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
    const list = (page) => html("ul", { class: "list" }, page.map((lock) => this.#item(lock)));
    return this.pager.show(ordered, ({ name }) => name, list);
  }

  #item({ name, holders, waiters }) {
    const permits = holders[0].process.permits;
    const usage = permits === SHARED_PERMITS ? "shared" : `${format.count(holders.length)} of ${format.count(permits)} permits`;
    const queue = [...holders, ...waiters];
    const folded = [...holders.slice(0, FOLDED_MAX), ...waiters.slice(0, FOLDED_MAX)];
    const unfold = () => {
      this.#unfolded.set(name, new Pager("processes", () => this.draw()));
      this.draw();
    };
    const list = (entries) => html("ol", {}, entries.map(contender));
    const shown = this.#unfolded.get(name)?.show(queue, ({ process }) => format.processName(process), list);
    return html(
      "li",
      { class: "lock", "data-key": name },
      html("div", {}, html("b", {}, name), permits > 1 && note(usage)),
      html("div", {}, shown ?? [list(folded), more(queue.length - folded.length, unfold)]),
    );
  }
}

const contender = ({ process, token, holds }) =>
  html(
    "li",
    { title: token ? `Fencing token ${token}` : "The fencing token is unknown." },
    holds ? badge("holding", "good") : badge(process.permits === SHARED_PERMITS ? "waiting (shared)" : "waiting"),
    code(format.processName(process)),
    note(`queued ${format.relative(process.since)}`),
  );
