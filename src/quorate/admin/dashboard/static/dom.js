// Builds and updates elements. Texts become text nodes and are never parsed as markup.

const HANDLERS = ["onclick", "oninput"];

export const $ = (selector) => document.querySelector(selector);

const UNPRINTABLE = /(?![ \n\t])[\p{C}\p{Z}]/gu;

/** Escapes a text as the command line does. U+202E in a name would otherwise reverse what follows. */
const escaped = (text) =>
  String(text).replace(UNPRINTABLE, (character) => {
    const point = character.codePointAt(0);
    const [letter, digits] = point < 0x100 ? ["x", 2] : point < 0x10000 ? ["u", 4] : ["U", 8];
    return character === "\r" ? "\\r" : `\\${letter}${point.toString(16).padStart(digits, "0")}`;
  });

const nodesOf = (children) =>
  children
    .flat(Infinity)
    .filter(Boolean)
    .map((child) => (child instanceof Node ? child : document.createTextNode(escaped(child))));

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (HANDLERS.includes(name)) element[name] = value;
    else if (value || value === 0) element.setAttribute(name, name === "title" ? escaped(value) : value);
  }
  element.append(...nodesOf(children));
  return element;
}

export const html = (tag, attributes = {}, ...children) =>
  fill(document.createElement(tag), attributes, children);

export const svg = (tag, attributes = {}, ...children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

/**
 * Gives an element new children. It reuses the old ones, so that focus and selection survive.
 *
 * A child with `data-key` only ever replaces the old child with that key. By position alone, a new
 * first row would turn the focused button of one job into the button of another.
 */
export function render(parent, ...children) {
  const unused = Map.groupBy(parent.childNodes, identityOf);
  const nodes = nodesOf(children).map((node) => {
    const old = unused.get(identityOf(node))?.shift();
    if (old instanceof Element) update(old, node);
    else if (old && old.data !== node.data) old.data = node.data;
    return old ?? node;
  });
  // Remove before inserting, so that the other children need not move. A move loses the focus.
  for (const old of [...unused.values()].flat()) old.remove();
  let next = parent.firstChild;
  for (const node of nodes) {
    if (node === next) next = node.nextSibling;
    else parent.insertBefore(node, next);
  }
}

const identityOf = (node) => `${node.nodeName} ${node.dataset?.key ?? ""}`;

function update(old, node) {
  for (const name of old.getAttributeNames()) {
    if (!node.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const { name, value } of node.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  for (const name of HANDLERS) old[name] = node[name];
  render(old, [...node.childNodes]);
}
