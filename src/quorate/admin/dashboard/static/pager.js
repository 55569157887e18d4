// Shows a list of any length one page at a time, with a filter.

import { html } from "./dom.js";
import * as format from "./format.js";
import { empty, note } from "./widgets.js";

const PAGE_SIZE = 20;

export class Pager {
  #first = 0;
  #filter = "";

  /** `things` names the entries. `redraw` must call `show` again. */
  constructor(things, redraw) {
    Object.assign(this, { things, redraw });
  }

  /** Returns the controls, and what `layout` makes of the present page. The filter searches `textOf(entry)`. */
  show(entries, textOf, layout) {
    if (entries.length <= PAGE_SIZE && !this.#filter) return layout(entries);
    const filter = this.#filter.toLowerCase();
    const found = filter ? entries.filter((entry) => textOf(entry).toLowerCase().includes(filter)) : entries;
    const lastPage = PAGE_SIZE * Math.max(Math.ceil(found.length / PAGE_SIZE) - 1, 0);
    const first = Math.min(this.#first, lastPage);
    const page = found.slice(first, first + PAGE_SIZE);
    const button = (label, to, disabled) => html("button", { disabled, onclick: () => this.#go(to, this.#filter) }, label);
    const field = { type: "search", placeholder: "Filter", "aria-label": `Filter ${this.things}`, spellcheck: "false" };
    return [
      html(
        "nav",
        { class: "buttons pager", "aria-label": `Pages of ${this.things}` },
        html("input", { ...field, value: this.#filter, oninput: ({ target }) => this.#go(0, target.value) }),
        page.length > 0 && note(`${format.count(first + 1)}–${format.count(first + page.length)} of ${format.count(found.length)}`),
        button("Previous page", first - PAGE_SIZE, first === 0),
        button("Next page", first + PAGE_SIZE, first === lastPage),
      ),
      page.length ? layout(page) : empty(`No ${this.things} match the filter.`),
    ];
  }

  #go(first, filter) {
    this.#first = first;
    this.#filter = filter;
    this.redraw();
  }
}
