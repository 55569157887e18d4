// Keeps the run, sends it to Python after each click, and draws the response. See api.py.

import { call } from "./backend.js";
import { drawDiagram } from "./diagram.js";
import { $, html, keepingFocus, prose } from "./dom.js";
import { drawExplanations, drawSource } from "./explanation.js";
import { drawLogs } from "./logs.js";
import { drawPanels } from "./panels.js";
import { drawRing } from "./ring.js";

const MOVE_MS = 650;
const REPETITION_SPEEDUP = 6; // Play hurries through heartbeats and retries
const RELOADED = "The file has changed, so the moves were made again with its new code.";
const calm = matchMedia("(prefers-reduced-motion: reduce)");
const TOUCH_MS = 600; // how long Play waits for a touch to become either a tap or a swipe
let state = null; // the latest response
let ending = null; // the response for the end of the same moves, to draw their future
let queue = Promise.resolve();
let waiting = 0;
let visit = 0; // counts the browser's moves through its history
let playing = null; // a token for the loop that is playing
let touchedAt = -Infinity;
let isSliding = false; // whether the player holds the slider

/**
 * Sends a request after all earlier ones. `request` is a function, so that it can use their results.
 * It returns nothing if they have made it pointless. The response is discarded unless `isWanted()` is
 * still true when it arrives. Resolves to the error, if there is one.
 */
function send(request, { progress = "", isLink = false, keepsAddress = false, remark = "", isWanted = () => true } = {}) {
  const sentIn = visit;
  waiting += 1;
  document.body.ariaBusy = "true";
  queue = queue
    .then(async () => {
      const body = sentIn === visit && request();
      if (!body) return;
      if (progress) notify(progress);
      const response = await call(body);
      if (response.error) throw new Error(response.error, { cause: response });
      const end = await endingOf(response);
      // After the browser's Back, a late response would overwrite the run that it has restored.
      if (sentIn !== visit || !isWanted()) return;
      if (keepsAddress) history.pushState(null, "");
      remember(response, isLink);
      keepingFocus(() => show(response, end, remark));
    })
    .catch((error) => {
      pause();
      notify(error.message, "error");
      if (state) drawSetup();
      return error;
    })
    .finally(() => {
      waiting -= 1;
      document.body.ariaBusy = String(waiting > 0);
    });
  return queue;
}

/** Resolves to the response for the last move of a response's run. */
async function endingOf(response) {
  const { run } = response;
  if (run.at === run.moves.length) return response;
  if (isSameWorld(ending, response) && same(ending.run.moves, run.moves)) return ending;
  const end = await call({ run: { ...run, at: run.moves.length } });
  return end.error ? response : end;
}

/** Puts a run into the address. If it replaces any moves, the old run stays in the history. */
function remember({ run, fragment }, isLink) {
  const old = state?.run;
  const keepsAll = !old || (same(old.header, run.header) && same(old.moves, run.moves.slice(0, old.moves.length)));
  history[isLink || keepsAll ? "replaceState" : "pushState"]({ speed: $("#speed").value }, "", `#${fragment}`);
}

function notify(text, style = "") {
  $("#notice").replaceChildren(...prose(text));
  $("#notice").className = style;
}

const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);
const isSameWorld = (a, b) => same([a?.run.header, a?.setup.version], [b.run.header, b.setup.version]);
const movesMade = ({ run }) => run.moves.slice(0, run.at);
const violations = ({ properties }) => properties.filter(({ status }) => status === "violated").length;

const frameMs = () => $("#speed").value / (state?.is_repetition ? REPETITION_SPEEDUP : 1);

function show(response, end, remark) {
  const previous = state;
  state = response;
  ending = end;
  const isNewWorld = !isSameWorld(previous, state);
  const follows = !isNewWorld && state.run.at > previous.run.at
    && same(movesMade(previous), movesMade(state).slice(0, previous.run.at));
  if (state.notice || (follows && violations(state) > violations(previous))) pause();

  $("#menu").hidePopover(); // its buttons belong to the previous state
  $("main").hidden = false;
  $("#setup").inert = $("#controls").inert = false;
  const isReloaded = previous && previous.setup.version !== state.setup.version;
  notify(state.notice || (isReloaded && RELOADED) || remark || state.run.title || "");
  if (isNewWorld) drawSetup();
  $("#position").max = state.run.moves.length;
  if (!isSliding) $("#position").value = state.run.at;
  $("#clock").textContent = `move ${state.run.at} of ${state.run.moves.length} · ${state.now_ms} ms`;
  $("#back").disabled = state.run.at === 0;
  $("#search").disabled = Boolean(state.search_obstacle);
  drawExplanations(explanations(), state.run.at, (at) => goTo(() => at));
  drawSource(state);
  drawLogs(state);
  drawPanels(state, follows ? previous : null);
  drawPictures(follows && !calm.matches ? Math.min(MOVE_MS, playing ? frameMs() : MOVE_MS) : 0);
}

/** Returns the violations of the present state, or else those that the later moves lead to. */
const explanations = () => (state.explanations.length ? state : ending).explanations;

function drawPictures(duration) {
  // The diagram comes first: with many nodes it widens its column, which narrows that of the ring.
  drawDiagram({ ...ending, explanations: explanations() }, state.run.at, (at) => goTo(() => at));
  drawRing(state, duration);
}

function drawSetup() {
  const { setup, run: { header } } = state;
  const options = (names, chosen) => names.map((name) => new Option(name || "none", name, false, name === chosen));
  $("#protocol").replaceChildren(
    ...Object.entries(setup.families).map(([label, names]) => html("optgroup", { label }, options(names, header.protocol))));
  $("#world").replaceChildren(...options(setup.worlds, header.world));
  if (header.mutant) $("#world").append(html("option", { selected: true, disabled: true }, "the mutant's own"));
  $("#mutant").replaceChildren(...options(["", ...setup.mutants], header.mutant ?? ""));
  $("#settings").replaceChildren(
    ...Object.entries(setup.settings).map(([name, value]) => html("label", {}, name, html("input", { name, value }))),
    html("button", { class: "primary" }, "Apply"));
  document.title = `${setup.title} · Quorate playground`;
  $("#title").replaceChildren(setup.title, html("small", {}, prose(setup.summary)));
  $("#summary").replaceChildren(
    ...prose(setup.model ? `Model: ${setup.model}. ` : ""),
    setup.overrides && `${setup.overrides} `,
    html("b", { class: "mistake" }, prose(setup.mistake ? `Mutant: ${setup.mistake}. ` : "")),
    html("b", {}, state.silent_traitors));
}

// What the player can do.

/** Starts a new run. The settings in `carried` apply as far as its world has them. */
function open(header, remark, carried) {
  pause();
  send(() => ({ run: { header: { executor: "play", ...header } }, carried }), { remark });
}

function goTo(position) {
  pause();
  send(() => ({ run: { ...state.run, at: Math.max(0, position(state.run.at)) } }));
}

/** Follows the recorded future if there is one, and otherwise makes one move ("advance") or a frame of them ("play"). */
function step(action, isWanted) {
  return send(() => {
    const { run } = state;
    return run.at < run.moves.length ? { run: { ...run, at: run.at + 1 } } : { action, run };
  }, { isWanted });
}

async function play() {
  const token = (playing = {});
  $("#play").textContent = "Pause";
  // A frame that arrives after a pause or a touch would replace what the player is pressing.
  const isWanted = () => playing === token && performance.now() - touchedAt > TOUCH_MS;
  while (playing === token) {
    const began = performance.now();
    if (isWanted()) await step("play", isWanted);
    await new Promise((done) => setTimeout(done, began + frameMs() - performance.now()));
  }
}

function pause() {
  playing = null;
  $("#play").textContent = "Play";
}

async function openLink() {
  pause();
  visit += 1;
  const fragment = location.hash.slice(1);
  const error = await send(() => ({ fragment }), { isLink: true });
  if (!error || state || waiting || !fragment) return;
  if (error.cause?.is_about_file) {
    // Another run would replace this one in the address, although an edit can correct the error.
    $("#notice").append(" Correct the file and reload, or ", html("a", { href: "#" }, "start a new run"), ".");
    return;
  }
  if (!error.cause) return;
  // Show the first run in place of a bad link. The link stays in the history, because it may be a run of another file.
  if (!(await send(() => ({}), { keepsAddress: true }))) notify(error.message, "error");
}

document.addEventListener("move", ({ detail: move }) => {
  pause();
  $("#menu").hidePopover();
  // The page may have been busy with an earlier click, after which this move is no longer possible.
  send(() => isOffered(move) && { run: { header: state.run.header, moves: [...movesMade(state), move] } });
});

function isOffered(move) {
  const buttons = [
    state.heal ?? [],
    state.in_flight.map(({ buttons, lies }) => [buttons, lies]),
    state.nodes.map(({ events, faults, links }) => [events, faults, links]),
  ];
  return buttons.flat(Infinity).some((button) => !button.obstacle && same(button.move, move));
}

// Pause on a click, or the next frame would remove the button under the pointer. A touch may also
// begin a swipe, so it only delays the next frame, and pauses when it has turned out to be a tap.
$("main").addEventListener("pointerdown", ({ pointerType }) => {
  if (pointerType === "mouse") pause();
  else touchedAt = performance.now();
});
$("main").addEventListener("pointerup", pause);

$("#protocol").onchange = ({ target }) => open({ protocol: target.value });
$("#world").onchange = ({ target: { value: world } }) => {
  const { protocol, mutant, settings } = state.run.header;
  open({ protocol, world }, mutant && `The mutant ${mutant} runs only in its own world, so the world ${world} has no mutant.`, settings);
};
$("#mutant").onchange = ({ target: { value: mutant } }) => {
  const { protocol, world, settings } = state.run.header;
  const remark = `The mutant ${mutant} runs only in its own world, which has replaced the world ${world}.`;
  open({ protocol, mutant: mutant || null }, world !== "main" && remark, settings);
};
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
$("#position").onpointerdown = () => {
  pause();
  isSliding = true;
};
for (const type of ["pointerup", "pointercancel"]) addEventListener(type, () => (isSliding = false));
$("#position").onchange = ({ target: { valueAsNumber } }) => goTo(() => valueAsNumber);
$("#speed").value = history.state?.speed ?? $("#speed").value; // a reload keeps the history's state
$("#speed").onchange = ({ target: { value: speed } }) => history.replaceState({ speed }, "");
$("#search").onclick = () => {
  pause();
  send(() => ({ action: "search", run: state.run }), { progress: "The checker is searching…" });
};
addEventListener("keydown", (event) => {
  const button = { " ": "#play", ArrowLeft: "#back", ArrowRight: "#step" }[event.key];
  const isTaken = event.target.matches(event.key === " " ? "input, select, button, summary" : "input, select");
  if (!state || !button || isTaken || event.altKey || event.metaKey) return;
  event.preventDefault();
  $(button).click();
});
addEventListener("popstate", openLink);
addEventListener("resize", () => state && drawPictures(0));
openLink();
