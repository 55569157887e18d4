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
  // The second half of a double click would hit the button that has taken this one's place.
  const onclick = ({ detail: clicks }) => clicks === 2 || document.dispatchEvent(new CustomEvent("move", { detail: move }));
  return html("button", { class: style, disabled: Boolean(obstacle), title: obstacle, onclick }, label);
}

/** Splits a text in which code is between backticks. */
export const prose = (text) =>
  text.split("`").map((part, index) => (index % 2 ? html("code", {}, part) : part)).filter(Boolean);

/** Redraws the page. The keyboard's focus goes to the button that takes the focused one's place. */
export function keepingFocus(draw) {
  const old = document.querySelector("main button:focus-visible");
  if (!old) return draw();
  const section = old.closest("section");
  const nameOf = (button) => button.ariaLabel ?? button.textContent;
  const buttons = () => [...section.querySelectorAll("button:enabled:not([inert])")];
  const namesakes = () => buttons().filter((button) => nameOf(button) === nameOf(old));
  const [rank, position] = [namesakes().indexOf(old), buttons().indexOf(old)];
  draw();
  const heir = namesakes()[rank] ?? namesakes().at(-1) ?? buttons()[position] ?? buttons().at(-1) ?? $("#step");
  if (!old.isConnected || old.inert) heir.focus();
}

/** Opens a menu next to an element. */
export function openMenu(anchor, ...content) {
  const menu = $("#menu");
  menu.replaceChildren(...content.filter(Boolean));
  menu.showPopover();
  menu.querySelector("button:enabled")?.focus({ preventScroll: true });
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
