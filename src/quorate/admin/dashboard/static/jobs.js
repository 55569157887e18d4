// Jobs, their latest runs, and the buttons that steer them.

import { html, svg } from "./dom.js";
import * as format from "./format.js";
import { Panel } from "./panel.js";
import { badge, code, details, empty, note, row, table } from "./widgets.js";

const HEADINGS = ["Job", "State", "Recent runs", "Last run", "Next run", ""];
const TONES = { done: "good", failed: "bad", skipped: "plain" };
const BAR = { width: 5, step: 8, height: 22, minimum: 7, count: 20 };
const DOUBLE_PRESS_MS = 500;

export class Jobs extends Panel {
  #opened = null;
  #busy = new Set();

  constructor() {
    super("jobs", "Jobs");
  }

  summary(jobs) {
    const failing = jobs.filter(({ summary }) => summary.is_failing).length;
    return format.plural(jobs.length, "job") + (failing ? `, ${failing} failing` : "");
  }

  content(jobs, isOld) {
    if (!jobs.length) return this.none("jobs", "lock", "Define one with ", code("@client.cron"), ", and start a worker.");
    return table(HEADINGS, jobs.map((job) => this.#rows(job, isOld)));
  }

  #rows({ status, summary, runs, may_control }, isOld) {
    const isOpen = this.#opened === status.name;
    const onclick = () => {
      this.#opened = isOpen ? null : status.name;
      this.draw();
    };
    const name = html("button", { class: "disclosure", "aria-expanded": `${isOpen}`, onclick }, status.name);
    const last = status.last_run;
    const outcome = last?.outcome === "failed" ? failedText(status.failures) : last?.outcome;
    const remarks = summary.remarks.map((remark) => html("small", { class: "cause" }, remark));
    const state = isOld
      ? [badge("unknown"), note(`last seen: ${summary.labels.map(({ text }) => text).join(", ")}`)]
      : [stateOf(summary), note(summary.progress)];
    const cells = [
      [name, note(scheduleOf(status))],
      [state, remarks, note(workersOf(status))],
      bars(runs),
      last && [`${outcome} ${format.relative(last.ended)}`, html("small", { title: last.reason }, last.reason)],
      status.next_time && [dueText(status.next_time), note(format.clock(status.next_time, { timeZoneName: "short" }))],
      this.#buttons(status, summary, may_control),
    ];
    return [
      row(status.name, cells, { "data-job": status.name }),
      isOpen && details(status.name, HEADINGS.length, owners(summary.shard_groups), history(runs)),
    ];
  }

  #buttons(status, summary, mayControl) {
    const { name, paused, workers } = status;
    const button = (label, action, confirmation) =>
      html("button", {
        "data-key": action,
        disabled: !mayControl,
        "aria-disabled": this.#busy.has(name) && "true", // unlike `disabled`, this keeps the focus
        title: !mayControl && "This needs the lock permission for the name of the job.",
        onclick: (event) => this.#press(event, name, action, confirmation),
      }, label);
    const triggered = `Triggered ${name}.${workers === 0 ? " It will run when a worker starts." : ""}`;
    return html(
      "div",
      { class: "buttons" },
      summary.can_trigger && button("Trigger", "trigger-job", triggered),
      paused ? button("Resume", "resume-job", `Resumed ${name}.`) : button("Pause", "pause-job", `Paused ${name}.`),
    );
  }

  /** Acts once. A second press would start another run, or hit the Resume that has replaced Pause. */
  async #press({ detail: clicks, target: button }, job, action, confirmation) {
    if (clicks > 1 || this.#busy.has(job)) return;
    const buttons = button.parentElement;
    this.#busy.add(job);
    this.draw();
    const delay = new Promise((resolve) => setTimeout(resolve, DOUBLE_PRESS_MS));
    await Promise.all([this.act(action, { job }, confirmation), delay]);
    this.#busy.delete(job);
    this.draw();
    const hasLostFocus = !button.isConnected && document.activeElement === document.body;
    if (hasLostFocus && action !== "trigger-job") buttons.lastChild.focus({ preventScroll: true });
  }
}

function scheduleOf({ kind, schedule, tz, shards }) {
  if (shards.length) return format.plural(shards.length, "shard");
  if (kind === "singleton") return kind;
  return schedule.startsWith("every") ? schedule : `${schedule} (${tz})`;
}

const failedText = (failures) => (failures > 1 ? `failed ${failures}×` : "failed");

const dueText = (time) => (Math.abs(format.age(time)) < 1.5 ? "due now" : `due ${format.relative(time)}`);

const stateOf = ({ labels }) => labels.map(({ text, tone }) => badge(text, tone));

function workersOf({ holder, running_since, workers }) {
  if (holder) return `${running_since ? "on" : "lock held by"} ${format.processName(holder)}`;
  return workers > 0 && format.plural(workers, "worker");
}

const secondsTaken = (run) => (run.started ? format.secondsBetween(run.started, run.ended) : 0);

function timeTaken(run) {
  const seconds = secondsTaken(run);
  return run.started && (seconds < 1 ? format.milliseconds(seconds) : format.duration(seconds));
}

/** One bar for each run, the newest on the right. Its height shows how long the run took. */
function bars(runs) {
  const longest = Math.max(0.001, ...runs.map(secondsTaken));
  const places = Array.from({ length: BAR.count }, (_, index) => {
    const run = runs[index];
    const height = run ? BAR.minimum + ((BAR.height - BAR.minimum) * secondsTaken(run)) / longest : 3;
    const box = { x: (BAR.count - 1 - index) * BAR.step, y: BAR.height - height, width: BAR.width, height };
    const title = run && svg("title", {}, `${format.clock(run.scheduled)}: ${run.outcome}`);
    return svg("rect", { ...box, rx: 1.5, class: run ? TONES[run.outcome] : "unused" }, title);
  });
  return svg("svg", { class: "bars", width: BAR.count * BAR.step, height: BAR.height }, places);
}

function owners(groups) {
  const rows = groups.map(({ owner, label, count, shards, cause }) =>
    row(`${owner} ${shards}`, [owner, badge(label.text, label.tone), `${count}`, shards, cause]),
  );
  return rows.length > 0 && table(["Owner", "State", "Count", "Shards", "Cause"], rows);
}

function history(runs) {
  if (!runs.length) return empty("No run has ended yet.");
  const rows = runs.map((run) =>
    row(run.scheduled, [
      [format.clock(run.scheduled), run.triggered && " (triggered)", run.count > 1 && ` and ${run.count - 1} more`],
      badge(run.outcome, TONES[run.outcome]),
      timeTaken(run),
      run.attempts && format.plural(run.attempts, "attempt"),
      run.worker,
      run.reason,
    ]),
  );
  return table(["Scheduled", "Outcome", "Took", "Attempts", "Worker", "Reason"], rows);
}
