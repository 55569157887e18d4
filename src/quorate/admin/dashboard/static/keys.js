// The keys below a prefix, one level at a time.

import { html } from "./dom.js";
import * as format from "./format.js";
import { Panel } from "./panel.js";
import { badge, code, empty, note, row, table } from "./widgets.js";

/** The server describes each key by `text`, to be shown, and `quoted`, to be sent back. */
const ROOT = { text: "", quoted: "" };

export class Keys extends Panel {
  // The place is kept in the browser's history, so that it survives a reload and Back returns to it.
  #folder = history.state?.folder ?? ROOT; // the one that was opened last
  #prefix = history.state?.prefix ?? ROOT;
  #starts = history.state?.starts ?? []; // the first key of each page up to this one, except page 1

  constructor() {
    super("keys", "Keys");
    addEventListener("popstate", ({ state }) => this.#enter(state ?? { folder: ROOT, prefix: ROOT, starts: [] }));
  }

  setUser(user) {
    super.setUser(user);
    if (!history.state && user.home.text) this.#open(user.home, "replaceState");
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
    const oninput = ({ target: { value } }) => this.#go(typedIn(this.#folder, value), [], "replaceState");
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

  #open(folder, how) {
    this.#folder = folder;
    this.#go(folder, [], how);
  }

  #go(prefix, starts, how = "pushState") {
    const place = { folder: this.#folder, prefix, starts };
    history[how](place, "");
    this.#enter(place);
  }

  #enter({ folder, prefix, starts }) {
    this.#folder = folder;
    this.#prefix = prefix;
    this.#starts = starts;
    const field = this.element.querySelector("input");
    if (field.value !== prefix.text) field.value = prefix.text;
    this.navigate();
  }
}

/** Returns the prefix for a typed text. The part that spells `folder` keeps its bytes, which the text shows as escapes. */
function typedIn(folder, text) {
  const name = { text: folder.text.replace(/\/$/, ""), quoted: folder.quoted.replace(/(\/|%2F)$/, "") };
  if (!text.startsWith(name.text)) return typedIn(parentOf(folder), text);
  return { text, quoted: name.quoted + encodeURIComponent(text.slice(name.text.length)) };
}

const ESCAPED = "Unprintable characters, and bytes that are not UTF-8, are shown as escapes.";

const escapeMark = ({ escaped }) => escaped && html("span", { class: "badge plain", title: ESCAPED }, "escaped");

function parentOf({ text, quoted }) {
  const cut = (path) => path.replace(/[^/]*\/?$/, "");
  return { text: cut(text), quoted: cut(quoted.replaceAll("%2F", "/")) };
}
