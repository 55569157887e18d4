// Jobs, their latest runs, and the buttons that steer them.

import { ask } from "./dialogs.js";
import { html, svg } from "./dom.js";
import * as format from "./format.js";
import { Pager } from "./pager.js";
import { Panel } from "./panel.js";
import { badge, code, details, empty, note, row, table } from "./widgets.js";

const HEADINGS = ["Job", "State", "Recent runs", "Last run", "Next run", ""];
const TONES = { done: "good", failed: "bad", skipped: "plain", "late error": "plain" };
const BAR = { width: 5, step: 8, height: 22, minimum: 7, count: 20 };
const DOUBLE_PRESS_MS = 500;

export class Jobs extends Panel {
  #opened = null;
  #ownersPager;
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
    const textOf = ({ status, summary }) => [status.name, ...summary.labels.map(({ text }) => text)].join("\n");
    return this.pager.show(jobs, textOf, (page) => table(HEADINGS, page.map((job) => this.#rows(job, isOld))));
  }

  #rows(job, isOld) {
    const { status, summary, runs } = job;
    const isOpen = this.#opened === status.name;
    const onclick = () => {
      this.#opened = isOpen ? null : status.name;
      this.#ownersPager = new Pager("owners", () => this.draw());
      this.draw();
    };
    const name = html("button", { class: "disclosure", "aria-expanded": `${isOpen}`, onclick }, status.name);
    const last = status.last_run;
    const remarks = summary.remarks.map((remark) => html("small", { class: "cause" }, remark));
    const state = isOld
      ? [badge("unknown"), note(`last seen: ${summary.labels.map(({ text }) => text).join(", ")}`)]
      : [stateOf(summary), note(summary.progress)];
    const cells = [
      [name, note(scheduleOf(status))],
      [state, remarks, note(workersOf(status))],
      bars(runs),
      last && [`${summary.last_outcome} ${format.relative(last.ended)}`, html("small", { title: last.reason }, last.reason)],
      status.next_time && [dueText(status.next_time), note(format.clock(status.next_time, { timeZoneName: "short" }))],
      this.#buttons(job),
    ];
    return [
      row(status.name, cells, { "data-job": status.name }),
      isOpen && details(status.name, HEADINGS.length, this.#owners(summary.shard_groups), this.#history(job)),
    ];
  }

  #buttons(job) {
    const { name, paused, workers } = job.status;
    const triggered = `Triggered ${name}.${workers === 0 ? " It will run when a worker starts." : ""}`;
    return html(
      "div",
      { class: "buttons" },
      job.failed_run && this.#retryButton(job, job.failed_run),
      job.summary.can_trigger && this.#button(job, "Trigger", "trigger-job", triggered),
      paused
        ? this.#button(job, "Resume", "resume-job", `Resumed ${name}.`)
        : this.#button(job, "Pause", "pause-job", `Paused ${name}.`),
    );
  }

  /** The request names the run. Otherwise a page that is out of date could repeat another one. */
  #retryButton(job, run, label = "Retry") {
    const { paused, workers } = job.status;
    const when = paused ? " when you resume the job" : workers === 0 ? " when a worker starts" : "";
    return this.#button(job, label, "retry-job", `The run ${run} will be repeated${when}.`, run);
  }

  #button({ status, may_control }, label, action, confirmation, run) {
    return html("button", {
      "data-key": `${action} ${run}`,
      disabled: !may_control,
      "aria-disabled": this.#busy.has(status.name) && "true", // unlike `disabled`, this keeps the focus
      title: may_control ? run && `Repeat the run ${run}, with its own id and time.` : "This needs the lock permission for the name of the job.",
      onclick: (event) => this.#press(event, status, action, run, confirmation),
    }, label);
  }

  /** Acts once. A second press would start another run, or hit the Resume that has replaced Pause. */
  async #press({ detail: clicks, target: button }, status, action, run, confirmation) {
    const job = status.name;
    if (clicks > 1 || this.#busy.has(job)) return;
    if (action === "trigger-job" && !(await confirmTrigger(status))) return;
    const buttons = button.parentElement;
    this.#busy.add(job);
    this.draw();
    const delay = new Promise((resolve) => setTimeout(resolve, DOUBLE_PRESS_MS));
    await Promise.all([this.act(action, { job, run }, confirmation), delay]);
    this.#busy.delete(job);
    this.draw();
    const hasLostFocus = !button.isConnected && document.activeElement === document.body;
    if (hasLostFocus && ["pause-job", "resume-job"].includes(action)) buttons.lastChild.focus({ preventScroll: true });
  }

  #owners(groups) {
    const rowOf = ({ owner, label, count, shards, cause }) =>
      row(`${owner} ${shards}`, [owner, badge(label.text, label.tone), `${count}`, shards, cause]);
    const layout = (page) => table(["Owner", "State", "Count", "Shards", "Cause"], page.map(rowOf));
    return groups.length > 0 && this.#ownersPager.show(groups, ({ owner, label }) => `${owner}\n${label.text}`, layout);
  }

  #history(job) {
    if (!job.runs.length) return empty("No run has ended yet.");
    const rows = job.runs.map((run, index) =>
      row(`${run.id} ${run.ended}`, [
        [format.clock(run.scheduled), run.triggered && " (triggered)", run.count > 1 && ` and ${format.count(run.count - 1)} more`, note(run.id)],
        [
          badge(outcomeOf(run), TONES[outcomeOf(run)]),
          job.retryable.includes(index) && this.#retryButton(job, run.id, run.count > 1 ? "Retry the first" : "Retry"),
        ],
        timeTaken(run),
        run.attempts && format.plural(run.attempts, "attempt"),
        run.worker,
        run.reason,
      ]),
    );
    return table(["Scheduled", "Outcome", "Took", "Attempts", "Worker", "Reason"], rows);
  }
}

function scheduleOf({ kind, schedule, tz, shards }) {
  if (shards.length) return format.plural(shards.length, "shard");
  if (kind === "singleton") return kind;
  return schedule.startsWith("every") ? schedule : `${schedule} (${tz})`;
}

/** A record that stands for no run is the error of a worker that had already lost the job's lock. */
const outcomeOf = (run) => (run.count === 0 ? "late error" : run.outcome);

function confirmTrigger({ name, kind, failures }) {
  const paragraphs = kind === "schedule"
    ? [
      "This makes a new run, with a new id and the current time. It does not finish an earlier run.",
      failures > 0 && "A run of this job has failed, and a new run may repeat the work that it has done. To finish the failed run, use Retry instead.",
    ]
    : ["This makes a new run of the function if it has returned, or is waiting after a failure. A running function is not affected."];
  return ask(`Trigger ${name}?`, paragraphs, "Trigger a new run");
}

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
    const title = run && svg("title", {}, `${format.clock(run.scheduled)}: ${outcomeOf(run)}`);
    return svg("rect", { ...box, rx: 1.5, class: run ? TONES[outcomeOf(run)] : "unused" }, title);
  });
  return svg("svg", { class: "bars", width: BAR.count * BAR.step, height: BAR.height }, places);
}
