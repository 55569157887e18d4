// The keys below a prefix, one level at a time.

import { html } from "./dom.js";
import * as format from "./format.js";
import { Panel } from "./panel.js";
import { badge, code, empty, note, row, table } from "./widgets.js";

/** The server describes each key by `text`, to be shown, and `quoted`, to be sent back. */
const ROOT = { text: "", quoted: "" };

export class Keys extends Panel {
  // The place is kept in the browser's history entry, so that it survives a reload.
  #prefix = history.state?.prefix ?? ROOT;
  #starts = history.state?.starts ?? []; // the first key of each page up to this one, except page 1

  constructor() {
    super("keys", "Keys");
  }

  setUser(user) {
    super.setUser(user);
    if (!history.state && user.home.text) this.#open(user.home);
  }

  parameters() {
    return { prefix: this.#prefix.quoted, start: this.#starts.at(-1) ?? "" };
  }

  summary({ total, internal }) {
    return format.plural(total, "key") + (internal ? `, and ${format.count(internal)} of Quorate's own` : "");
  }

  isEmpty({ entries }) {
    return !entries.length && !this.#prefix.text;
  }

  controls() {
    const oninput = ({ target: { value } }) => this.#go({ text: value, quoted: encodeURIComponent(value) });
    const field = { type: "search", placeholder: "Prefix", "aria-label": "Prefix", spellcheck: "false" };
    const up = { disabled: !this.#prefix.text, onclick: () => this.#open(parentOf(this.#prefix)) };
    return html(
      "div",
      { class: "buttons" },
      html("input", { ...field, value: this.#prefix.text, oninput }),
      html("button", up, "Up"),
    );
  }

  content({ entries, next }) {
    const starts = this.#starts;
    const page = (label, to) => html("button", { "data-key": label, onclick: () => this.#go(this.#prefix, to) }, label);
    const nothing = this.#prefix.text ? empty("No key begins with this prefix.") : this.none("keys", "read");
    return [
      entries.length ? table(["Key", "Value", "Size", "Revision"], entries.map((entry) => this.#row(entry))) : nothing,
      html(
        "div",
        { class: "buttons pages" },
        starts.length > 1 && page("First page", []),
        starts.length > 0 && page("Previous page", starts.slice(0, -1)),
        next && page("Next page", [...starts, next]),
      ),
    ];
  }

  #row({ key, value }) {
    if (!value) {
      const link = html("button", { class: "link", onclick: () => this.#open(key) }, key.text);
      return row(key.quoted, [[link, escapeMark(key)], "", "", ""]);
    }
    return row(key.quoted, [
      [code(key.text), escapeMark(key), value.leased && badge("lease")],
      [html("code", { class: "value" }, value.text, value.truncated && "…"), escapeMark(value)],
      note(format.bytes(value.size)),
      note(format.count(value.revision)),
    ]);
  }

  #open(prefix) {
    this.element.querySelector("input").value = prefix.text;
    this.#go(prefix);
  }

  #go(prefix, starts = []) {
    this.#prefix = prefix;
    this.#starts = starts;
    history.replaceState({ prefix, starts }, "");
    this.refresh();
  }
}

const ESCAPED = "Unprintable characters, and bytes that are not UTF-8, are shown as escapes.";

const escapeMark = ({ escaped }) => escaped && html("span", { class: "badge plain", title: ESCAPED }, "escaped");

function parentOf({ text, quoted }) {
  const cut = (path) => path.replace(/[^/]*\/?$/, "");
  return { text: cut(text), quoted: cut(quoted.replaceAll("%2F", "/")) };
}
