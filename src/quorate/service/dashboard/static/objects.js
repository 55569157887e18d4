// Replicated objects, as of their latest snapshots.

import { html } from "./dom.js";
import * as format from "./format.js";
import { Panel } from "./panel.js";
import { code, note, row, table } from "./widgets.js";

const HEADINGS = ["Name", "Latest snapshot", "Commands"];

export class Objects extends Panel {
  constructor() {
    super("objects", "Replicated objects");
  }

  summary(objects) {
    return objects.length ? format.plural(objects.length, "object") : "";
  }

  content(objects) {
    if (!objects.length) return this.none("objects", "See ", code("client.replicated"), ".");
    return table(HEADINGS, objects.map(objectRow));
  }
}

function objectRow({ name, class_name, calls, state_bytes, versions }) {
  const cells = [
    [html("b", {}, name), note(class_name)],
    [format.bytes(state_bytes), note(`after ${format.plural(calls, "call")}`)],
    code(Object.keys(versions).join(", ")),
  ];
  return row(cells, { "data-object": name });
}
