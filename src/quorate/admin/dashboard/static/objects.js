// Replicated objects and state machines, their problems, and the state of the one that is open.

import { html } from "./dom.js";
import * as format from "./format.js";
import { Panel } from "./panel.js";
import { badge, code, details, empty, note, prose, row, table } from "./widgets.js";

const HEADINGS = ["Name", "Size", "Snapshot", "Log"];
const SMALL_BYTES = 1 << 20; // each refresh downloads the object that is open
const PROBLEMS = {
  object_damaged: "damaged",
  object_not_compacted: "not compacted",
  object_near_limit: "near the limit",
  object_keys_large: "many idempotency keys",
  object_unverified: "not verified",
};

export class Objects extends Panel {
  #opened = null;
  #hasUserChosen = false;

  constructor() {
    super("objects", "Replicated objects");
  }

  parameters() {
    return this.#opened === null ? {} : { open: this.#opened };
  }

  summary(objects) {
    return objects.length ? format.plural(objects.length, "object") : "";
  }

  content(objects) {
    if (!objects.length) return this.none("objects", "read", "See ", code("client.replicated"), ".");
    if (!this.#hasUserChosen) {
      const small = objects.map(({ summary }) => summary).filter(({ size_bytes }) => size_bytes < SMALL_BYTES);
      const shown = small.find(({ name }) => name === this.#opened || objects.length === 1);
      this.#opened = shown?.name ?? null;
    }
    const textOf = ({ summary, findings }) => [summary.name, summary.class_name, ...findings.map(({ code }) => PROBLEMS[code])].join("\n");
    return this.pager.show(objects, textOf, (page) => table(HEADINGS, page.map((object) => this.#rows(object))));
  }

  #rows({ summary, findings, state }) {
    const isOpen = this.#opened === summary.name;
    const onclick = () => {
      this.#hasUserChosen = true;
      this.#opened = isOpen ? null : summary.name;
      this.draw();
      this.refresh();
    };
    const name = html("button", { class: "disclosure", "aria-expanded": `${isOpen}`, onclick }, summary.name);
    const unfinished = summary.unfinished_bytes > 0 && note(`${format.bytes(summary.unfinished_bytes)} unfinished`);
    const cells = [
      [name, findings.map((finding) => badge(PROBLEMS[finding.code], "bad")), note(summary.class_name)],
      format.bytes(summary.size_bytes),
      [format.bytes(summary.snapshot_bytes), unfinished],
      format.bytes(summary.log_bytes),
    ];
    return [
      row(summary.name, cells, { "data-object": summary.name }),
      isOpen && details(summary.name, HEADINGS.length, findings.map(explanation), stateOf(state)),
    ];
  }
}

const explanation = ({ problem, remedy }) => html("p", {}, prose(`${problem}; ${remedy}.`));

function stateOf(state) {
  if (!state) return empty("Loading…");
  return [state.text && html("code", { class: "value state" }, state.text), state.note && note(prose(state.note))];
}
