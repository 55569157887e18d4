// Keeps the run, sends it to Python after each click, and draws the response. See api.py.

import { call } from "./backend.js";
import { drawDiagram } from "./diagram.js";
import { $, html } from "./dom.js";
import { drawExplanations, drawSource } from "./explanation.js";
import { drawLogs } from "./logs.js";
import { drawPanels } from "./panels.js";
import { drawRing } from "./ring.js";

const MOVE_MS = 650;
const REPETITION_SPEEDUP = 6; // Play hurries through heartbeats and retries
const calm = matchMedia("(prefers-reduced-motion: reduce)");
let state = null; // the latest response
let furthest = null; // the response that reaches furthest into the same moves, to draw their future
let queue = Promise.resolve();
let waiting = 0;
let playing = null; // a token for the loop that is playing

/** Sends a request after all earlier ones. `request` is a function, so that it can use their results. */
function send(request, progress = "") {
  waiting += 1;
  document.body.ariaBusy = "true";
  queue = queue
    .then(async () => {
      if (progress) notify(progress);
      const response = await call(request());
      if (response.error) throw new Error(response.error);
      show(response);
    })
    .catch((error) => {
      pause();
      notify(error.message, "error");
      if (state) drawSetup();
    })
    .finally(() => {
      waiting -= 1;
      document.body.ariaBusy = String(waiting > 0);
    });
  return queue;
}

function notify(text, style = "") {
  $("#notice").textContent = text;
  $("#notice").className = style;
}

const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);
const movesMade = ({ run }) => run.moves.slice(0, run.at);
const violations = ({ properties }) => properties.filter(({ status }) => status === "violated").length;

const frameMs = () => $("#speed").value / (state?.is_repetition ? REPETITION_SPEEDUP : 1);

function show(response) {
  const previous = state;
  state = response;
  const isSameWorld = same(previous?.run.header, state.run.header);
  const follows = isSameWorld && state.run.at > previous.run.at
    && same(movesMade(previous), movesMade(state).slice(0, previous.run.at));
  const isSameRun = isSameWorld && same(previous.run.moves, state.run.moves);
  if (!isSameRun || state.run.at >= furthest.run.at) furthest = state;
  if (state.notice || (follows && violations(state) > violations(previous))) pause();

  history.replaceState(null, "", `#${state.fragment}`);
  $("main").hidden = false;
  notify(state.notice ?? state.run.title ?? "");
  if (!isSameWorld) drawSetup();
  $("#position").max = state.run.moves.length;
  $("#position").value = state.run.at;
  $("#clock").textContent = `move ${state.run.at} of ${state.run.moves.length} · ${state.now_ms} ms`;
  $("#back").disabled = state.run.at === 0;
  drawExplanations(furthest, (at) => goTo(() => at));
  drawSource(state);
  drawLogs(state);
  drawPanels(state, follows ? previous : null);
  drawPictures(follows && !calm.matches ? Math.min(MOVE_MS, playing ? frameMs() : MOVE_MS) : 0);
}

function drawPictures(duration) {
  // The diagram comes first: with many nodes it widens its column, which narrows that of the ring.
  drawDiagram(furthest, state.run.at, (at) => goTo(() => at));
  drawRing(state, duration);
}

function drawSetup() {
  const { setup, run: { header } } = state;
  const options = (names, chosen) => names.map((name) => new Option(name || "none", name, false, name === chosen));
  $("#protocol").replaceChildren(
    ...Object.entries(setup.families).map(([label, names]) => html("optgroup", { label }, options(names, header.protocol))));
  $("#world").replaceChildren(...options(setup.worlds, header.world));
  $("#mutant").replaceChildren(...options(["", ...setup.mutants], header.mutant ?? ""));
  $("#settings").replaceChildren(
    ...Object.entries(setup.settings).map(([name, value]) => html("label", {}, name, html("input", { name, value }))),
    html("button", { class: "primary" }, "Apply"));
  document.title = `${setup.title} · Quorate playground`;
  $("#title").replaceChildren(setup.title, html("small", {}, setup.summary));
  $("#summary").replaceChildren(
    setup.model ? `Model: ${setup.model}. ` : "",
    setup.mistake ? html("b", {}, `Mutant: ${setup.mistake}.`) : "");
}

// What the player can do.

function open(header) {
  pause();
  send(() => ({ run: { header: { executor: "play", ...header } } }));
}

function goTo(position) {
  pause();
  send(() => ({ run: { ...state.run, at: Math.max(0, position(state.run.at)) } }));
}

/** Follows the recorded future if there is one, and otherwise makes one move ("advance") or a frame of them ("play"). */
function step(action) {
  return send(() => {
    const { run } = state;
    return run.at < run.moves.length ? { run: { ...run, at: run.at + 1 } } : { action, run };
  });
}

async function play() {
  const token = (playing = {});
  $("#play").textContent = "Pause";
  while (playing === token) {
    const began = performance.now();
    await step("play");
    await new Promise((done) => setTimeout(done, began + frameMs() - performance.now()));
  }
}

function pause() {
  playing = null;
  $("#play").textContent = "Play";
}

async function openLink() {
  pause();
  await send(() => ({ fragment: location.hash.slice(1) }));
  if (state || !location.hash) return;
  const problem = $("#notice").textContent; // show the first run in place of a bad link
  await send(() => ({}));
  notify(problem, "error");
}

document.addEventListener("move", ({ detail: move }) => {
  pause();
  $("#menu").hidePopover();
  send(() => ({ run: { header: state.run.header, moves: [...movesMade(state), move] } }));
});
// Pause on a click, or the next frame would remove the button under the pointer.
$("main").addEventListener("pointerdown", pause);

$("#protocol").onchange = ({ target }) => open({ protocol: target.value });
$("#world").onchange = ({ target }) => open({ protocol: state.run.header.protocol, world: target.value });
$("#mutant").onchange = ({ target }) => open({ protocol: state.run.header.protocol, mutant: target.value || null });
$("#settings").onsubmit = (event) => {
  event.preventDefault();
  const edited = [...new FormData(event.target)].filter(([name, text]) => text !== state.setup.settings[name]);
  const { protocol, world, mutant, settings } = state.run.header;
  event.target.hidePopover();
  open({ protocol, world, mutant, settings: { ...settings, ...Object.fromEntries(edited) } });
};
$("#copy").onclick = async () => {
  try {
    await navigator.clipboard.writeText(location.href);
    notify("The link to this run is in the clipboard.");
  } catch {
    notify("Copy the link to this run from the address bar.");
  }
};
$("#play").onclick = () => (playing ? pause() : play());
$("#back").onclick = () => goTo((at) => at - 1);
$("#step").onclick = () => {
  pause();
  step("advance");
};
$("#reset").onclick = () => open(state.run.header);
$("#position").onchange = ({ target: { valueAsNumber } }) => goTo(() => valueAsNumber);
$("#search").onclick = () => {
  pause();
  send(() => ({ action: "search", run: state.run }), "The checker is searching…");
};
addEventListener("keydown", (event) => {
  const button = { " ": "#play", ArrowLeft: "#back", ArrowRight: "#step" }[event.key];
  const isTaken = event.target.matches(event.key === " " ? "input, select, button, summary" : "input, select");
  if (!button || isTaken || event.altKey || event.metaKey) return;
  event.preventDefault();
  $(button).click();
});
addEventListener("hashchange", openLink);
addEventListener("resize", () => state && drawPictures(0));
openLink();
