// Builds elements. Texts become text nodes and are never parsed, since links can contain anything.

export const $ = (selector) => document.querySelector(selector);

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") element[name] = value;
    else if (value || value === 0) element.setAttribute(name, value);
  }
  element.append(...children.flat().filter(Boolean));
  return element;
}

export function html(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

export function svg(tag, attributes = {}, ...children) {
  return fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
}

/** Joins the names that are not false into the value of a class attribute. */
export const classes = (...names) => names.filter(Boolean).join(" ");

/** Creates a button for a move that Python has offered. Clicking it sends a "move" event. */
export function moveButton({ label, move, obstacle }, style = "") {
  const onclick = () => document.dispatchEvent(new CustomEvent("move", { detail: move }));
  return html("button", { class: style, disabled: Boolean(obstacle), title: obstacle, onclick }, label);
}

/** Opens a menu next to an element. */
export function openMenu(anchor, ...content) {
  const menu = $("#menu");
  menu.replaceChildren(...content.filter(Boolean));
  menu.showPopover();
  const box = anchor.getBoundingClientRect();
  const fitsBelow = box.bottom + menu.offsetHeight + 8 < innerHeight;
  menu.style.left = `${Math.max(8, Math.min(box.left, innerWidth - menu.offsetWidth - 8))}px`;
  menu.style.top = `${Math.max(8, fitsBelow ? box.bottom + 6 : box.top - menu.offsetHeight - 6)}px`;
}

const COLOURS = 7;
const colours = new Map();

export const nthColour = (index) => `colour-${index % COLOURS}`;

/** Returns the class that colours a kind of message. Kinds get colours in the order in which they appear. */
export function colourOf(kind) {
  if (!colours.has(kind)) colours.set(kind, nthColour(colours.size));
  return colours.get(kind);
}
