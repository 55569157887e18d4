// The lists: properties, messages in flight, and a card for each node.

import { $, classes, colourOf, html, moveButton, openMenu } from "./dom.js";
import { slots } from "./explanation.js";

const MARKS = { holds: "✓", open: "·", violated: "✗" };
const DURABILITY = { stable: "On disk: survives a crash", lazy: "On disk, but a crash may lose the latest writes" };
const SHORT_MAX = 24; // characters; a longer value gets the whole width of its card
const unfolded = new Set();

export function drawPanels(state, previous) {
  $("#properties").replaceChildren(...state.properties.map(property));
  const beyond = state.broken_assumptions.join(", and ");
  $("#assumptions").replaceChildren(...[
    state.too_many_traitors && html("b", {}, `${state.too_many_traitors} `),
    beyond && `This run goes beyond the selected world, in which ${beyond}.`,
  ].filter(Boolean));
  $("#count").textContent = state.in_flight.length || "";
  $("#heal").replaceChildren(state.heal ? moveButton(state.heal) : "");
  $("#messages").replaceChildren(...state.in_flight.map(messageRow));
  $("#nodes div").replaceChildren(...state.nodes.map((node, index) => card(node, previous?.nodes[index])));
}

function property({ name, kind, status, reason }) {
  return html("li", { class: status },
    html("span", { class: "mark" }, MARKS[status]),
    html("span", {}, html("b", {}, name), " ", html("small", {}, kind)),
    html("span", { class: "reason" }, reason));
}

function group(label, buttons) {
  return buttons.length ? html("div", { class: "buttons" }, label && html("small", {}, label), buttons.map((each) => moveButton(each))) : null;
}

export function openMessageMenu(anchor, message) {
  openMenu(anchor,
    html("p", {}, html("b", {}, `${message.src} → ${message.to}`), " ", html("code", {}, message.text)),
    group("", message.buttons),
    group(`Make ${message.src} lie:`, message.lies));
}

export function openNodeMenu(anchor, node) {
  openMenu(anchor,
    html("p", {}, html("b", {}, node.name)),
    group("", node.events),
    group("", node.faults),
    group("Cut the link to", node.links));
}

function messageRow(message) {
  const onclick = (event) => openMessageMenu(event.target, message);
  return html("li", { class: classes(colourOf(message.name), message.forged && "forged") },
    html("span", { class: "what", title: message.text }, html("b", {}, `${message.src} → ${message.to}`), " ", html("code", {}, message.text)),
    html("span", { class: "buttons" },
      message.buttons.map((each) => moveButton(each)),
      message.lies.length > 0 && html("button", { onclick }, "Lie…")));
}

function card(node, before) {
  return html("article", { class: classes(!node.up && "down", node.traitor && "traitor"), "aria-label": node.name },
    html("h3", {}, node.name,
      node.roles.length === 1 && html("small", {}, node.roles[0].kind),
      node.traitor && html("span", { class: "tag" }, "traitor"),
      !node.up && html("span", { class: "tag" }, "down")),
    html("div", { class: "buttons" },
      node.events.map((each) => moveButton(each, "event")),
      node.faults.map((each) => moveButton(each))),
    node.roles.flatMap((role, index) => [
      node.roles.length > 1 && html("h4", {}, role.name, html("small", {}, role.kind)),
      ...fields(role, before?.roles[index]),
    ]));
}

function fields(role, before) {
  const list = (some) => html("dl", {}, some.flatMap(({ name, value, slots: log, durability }) => {
    const old = before?.fields.find((field) => field.name === name);
    return [
      html("dt", {}, name, durability && html("span", { class: "disk", title: DURABILITY[durability] }, durability)),
      html("dd", { class: classes(old && old.value !== value && "changed", value.length > SHORT_MAX && "long") }, log ? slots(log) : value),
    ];
  }));
  const configuration = role.fields.filter((field) => field.is_configuration);
  const ontoggle = ({ target }) => (target.open ? unfolded.add(role.name) : unfolded.delete(role.name));
  return [
    list(role.fields.filter((field) => !field.is_configuration)),
    configuration.length > 0 &&
      html("details", { open: unfolded.has(role.name), ontoggle }, html("summary", {}, "configuration"), list(configuration)),
  ];
}
