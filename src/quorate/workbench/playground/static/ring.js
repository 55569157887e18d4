// The nodes in a ring, and the messages on their way between them.

import { $, classes, colourOf, html, nthColour, svg } from "./dom.js";
import { openMessageMenu, openNodeMenu } from "./panels.js";

const LABEL_MAX = 18; // characters; longer messages are shown by their kind
const MESSAGES_MAX = 80; // the list beside the ring has all of them
const LABELLED_MAX = 12; // if there are more messages than this, only the first of each kind has a label
const STOPS = [0.42, 0.5, 0.34, 0.58, 0.26, 0.66, 0.18, 0.74, 0.82]; // where along its link a message may wait
const SHIFTS = [12, 0, 36, -12, 60, -36]; // and how far to the right of it, in pixels
const pills = new Map(); // by the number of the message
const discs = []; // the buttons of the nodes
let drawnSize = "";

/** Draws a state. If it follows the one drawn before, messages move for `duration` milliseconds. */
export function drawRing(state, duration) {
  const ring = $("#ring");
  const width = ring.clientWidth;
  const height = ring.clientHeight;
  const radius = Math.min(34, width / 13, (0.56 * height) / Math.max(5, state.nodes.length));
  const oval = {
    cx: width / 2,
    cy: height / 2 - 10,
    rx: Math.min(width / 2 - radius - 8, height * 0.7),
    ry: height / 2 - radius - 22,
  };
  const turn = state.nodes.length === 2 ? -Math.PI : -Math.PI / 2;
  const centres = state.nodes.map((_, index) => {
    const angle = turn + (2 * Math.PI * index) / state.nodes.length;
    return { x: oval.cx + oval.rx * Math.cos(angle), y: oval.cy + oval.ry * Math.sin(angle) };
  });
  ring.querySelector("svg").replaceChildren(
    svg("ellipse", { class: "oval", ...oval }),
    ...links(state, centres),
    ...state.nodes.map((node, index) => timerArc(node, centres[index], radius + 5)));
  ring.querySelectorAll(".output").forEach((each) => each.remove());
  // The buttons of the nodes stay, because a click is lost if its element is replaced while it is pressed.
  while (discs.length > state.nodes.length) discs.pop().remove();
  while (discs.length < state.nodes.length) discs.push(ring.appendChild(html("button")));
  const kinds = [...new Set(state.nodes.map((node) => node.roles[0].kind))];
  const leaders = new Map(state.logs?.rows.filter((row) => row.leads).map((row) => [row.name, row.role]));
  const taken = state.nodes.flatMap((node, index) =>
    drawNode(ring, discs[index], node, centres[index], radius, nthColour(kinds.indexOf(node.roles[0].kind)),
      node.roles.map((role) => leaders.get(role.name)).find(Boolean)));
  const hasMoved = drawnSize !== `${width} ${height}`; // then all messages need new spots
  drawnSize = `${width} ${height}`;
  drawMessages(ring, state, centres, taken, hasMoved ? 0 : duration);
}

function links(state, centres) {
  const pair = (a, b) => String([Math.min(a, b), Math.max(a, b)]);
  const busy = new Set(state.in_flight.map((message) => pair(message.source, message.target)));
  const cut = new Set(state.cuts.map(String));
  return centres.flatMap((from, a) => centres.slice(0, a).map((to, b) =>
    svg("line", {
      class: classes("link", busy.has(pair(a, b)) && "busy", cut.has(pair(a, b)) && "cut"),
      x1: from.x, y1: from.y, x2: to.x, y2: to.y,
    })));
}

function timerArc(node, { x, y }, r) {
  return svg("circle", {
    class: "timer", cx: x, cy: y, r, pathLength: 1,
    "stroke-dasharray": `${node.time_left} 1`, transform: `rotate(-90 ${x} ${y})`,
  });
}

/** Puts an element's centre at a point, and returns the box that it covers. */
function place(element, { x, y }) {
  element.style.left = `${x}px`;
  element.style.top = `${y}px`;
  return { x, y, width: element.offsetWidth, height: element.offsetHeight };
}

/** Draws a node. If the node believes that it leads, `leaderRole` is the protocol's word for that. */
function drawNode(ring, disc, node, centre, radius, colour, leaderRole) {
  disc.className = classes("node", colour, leaderRole && "leads", !node.up && "down", node.traitor && "traitor");
  disc.title = node.name;
  disc.ariaLabel = `Node ${node.name}`;
  disc.onclick = () => openNodeMenu(disc, node);
  disc.replaceChildren(
    html("b", {}, node.name),
    radius > 28 ? html("small", {}, node.up ? leaderRole ?? node.roles[0].kind : "down") : "");
  disc.style.width = disc.style.height = `${2 * radius}px`;
  // A font size at which the name fits inside the border, if a bold character is at most 0.75 em wide.
  disc.style.setProperty("--fitting", `${(2 * radius - 4) / (0.75 * node.name.length)}px`);
  if (!node.output) return [place(disc, centre)];
  const output = html("span", { class: "output", title: node.output }, node.output);
  ring.append(output);
  const half = output.offsetWidth / 2;
  const x = Math.max(half, Math.min(centre.x, ring.clientWidth - half));
  return [place(disc, centre), place(output, { x, y: centre.y + radius + 17 })];
}

function drawMessages(ring, state, centres, taken, duration) {
  const shown = state.in_flight.slice(0, MESSAGES_MAX);
  for (const [number, { pill, spot }] of pills) {
    if (duration && shown.some((message) => message.number === number)) continue;
    pills.delete(number);
    const arrow = state.arrows[number];
    if (!duration || !arrow) {
      pill.remove();
      continue;
    }
    const end = arrow.received === null ? spot : centres[arrow.target];
    pill.inert = true;
    pill.animate([at(spot), { ...at(end), opacity: 0.8, offset: 0.85 }, { ...at(end), opacity: 0 }],
      { duration: duration / 2, easing: "ease-in" }).onfinish = () => pill.remove();
  }
  taken.push(...[...pills.values()].map(({ box }) => box));
  for (const message of shown) {
    const hasLabel = shown.length <= LABELLED_MAX || message === shown.find(({ name }) => name === message.name);
    if (!pills.has(message.number)) launch(ring, message, hasLabel, centres, taken, duration);
    const { pill } = pills.get(message.number);
    pill.onclick = () => openMessageMenu(pill, message);
  }
}

const at = ({ x, y }) => ({ left: `${x}px`, top: `${y}px` });

function launch(ring, message, hasLabel, centres, taken, duration) {
  const from = centres[message.source];
  const middle = { x: ring.clientWidth / 2, y: ring.clientHeight / 2 + 1 };
  const isLocal = message.source === message.target;
  const to = isLocal ? middle : centres[message.target];
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const arrow = html("i", {}, isLocal ? "↻" : "➜");
  arrow.style.rotate = `${isLocal ? 0 : angle}rad`;
  const label = html("span", {}, message.text.length <= LABEL_MAX ? message.text : message.name);
  const name = `${message.src} → ${message.to} ${message.text}`;
  const style = classes("pill", colourOf(message.name), message.forged && "forged");
  const pill = html("button", { class: style, title: name, "aria-label": name }, arrow, hasLabel && label);
  ring.append(pill);

  const spots = SHIFTS.flatMap((shift) => STOPS.map((stop) => ({
    x: from.x + stop * (to.x - from.x) - shift * Math.sin(angle),
    y: from.y + stop * (to.y - from.y) + shift * Math.cos(angle),
  })));
  const freeSpot = () => {
    const size = { width: pill.offsetWidth, height: pill.offsetHeight };
    const isInside = ({ x, y }) => Math.abs(x - middle.x) + size.width / 2 < middle.x && y > size.height / 2;
    return spots.find((spot) => isInside(spot) && !taken.some((box) => overlap(box, { ...spot, ...size })));
  };
  let spot = freeSpot();
  if (!spot) {
    label.textContent = message.name;
    spot = freeSpot();
  }
  if (!spot) {
    label.remove(); // there is no room for the label, so show only the arrow
    spot = freeSpot() ?? spots[0];
  }
  const box = place(pill, spot);
  taken.push(box);
  pills.set(message.number, { pill, spot, box });
  if (duration) {
    pill.animate([{ ...at(from), opacity: 0 }, { ...at(from), opacity: 0, offset: 0.35 }, at(spot)],
      { duration, easing: "ease-out" });
  }
}

function overlap(a, b) {
  return 2 * Math.abs(a.x - b.x) < a.width + b.width + 4 && 2 * Math.abs(a.y - b.y) < a.height + b.height + 4;
}
