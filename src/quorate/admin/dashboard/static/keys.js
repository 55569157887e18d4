// The keys below a prefix, one level at a time.

import { html } from "./dom.js";
import * as format from "./format.js";
import { Panel } from "./panel.js";
import { badge, code, empty, note, row, table } from "./widgets.js";

/** The server describes each key by `text`, to be shown, and `quoted`, to be sent back. */
const ROOT = { text: "", quoted: "" };

export class Keys extends Panel {
  #prefix = ROOT;
  #start = "";

  constructor() {
    super("keys", "Keys");
  }

  parameters() {
    return { prefix: this.#prefix.quoted, start: this.#start };
  }

  summary({ total }) {
    return format.plural(total, "key");
  }

  isEmpty({ total }) {
    return !total && !this.#prefix.text;
  }

  controls() {
    const oninput = ({ target: { value } }) => this.#go({ text: value, quoted: encodeURIComponent(value) });
    const up = { disabled: !this.#prefix.text, onclick: () => this.#open(parentOf(this.#prefix)) };
    return html(
      "div",
      { class: "buttons" },
      html("span", { class: "buttons" }, this.user.readable.map((prefix) => this.#link(prefix))),
      html("input", { type: "search", placeholder: "Prefix", "aria-label": "Prefix", spellcheck: "false", oninput }),
      html("button", up, "Up"),
    );
  }

  content({ entries, next }) {
    const page = (label, start) => html("button", { "data-key": label, onclick: () => this.#go(this.#prefix, start) }, label);
    return [
      entries.length
        ? table(["Key", "Value", "Size", "Revision"], entries.map((entry) => this.#row(entry)))
        : empty(this.#prefix.text ? "No key begins with this prefix." : "There are no keys yet."),
      html("div", { class: "buttons pages" }, this.#start && page("First page", ""), next && page("Next page", next)),
    ];
  }

  #row({ key, value }) {
    if (!value) return row(key.quoted, [this.#link(key), "", "", ""]);
    return row(key.quoted, [
      [code(key.text), value.leased && badge("lease")],
      html("code", { class: "value" }, value.text, value.truncated && "…"),
      note(format.bytes(value.size)),
      note(format.count(value.revision)),
    ]);
  }

  #link(prefix) {
    return html("button", { class: "link", onclick: () => this.#open(prefix) }, prefix.text);
  }

  #open(prefix) {
    this.element.querySelector("input").value = prefix.text;
    this.#go(prefix);
  }

  #go(prefix, start = "") {
    this.#prefix = prefix;
    this.#start = start;
    this.refresh();
  }
}

function parentOf({ text, quoted }) {
  const cut = (path) => path.replace(/[^/]*\/?$/, "");
  return { text: cut(text), quoted: cut(quoted.replaceAll("%2F", "/")) };
}
