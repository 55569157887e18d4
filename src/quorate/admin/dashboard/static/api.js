// Calls to the dashboard's server. The paths are relative, so they include the page's secret.

const DISCONNECTED = {
  code: "DISCONNECTED",
  message: "The dashboard's server does not respond. Run quorate ui again, and use its new address.",
};

const SILENT = {
  code: "DISCONNECTED",
  message: "The dashboard's server has stopped responding. Check whether quorate ui is suspended, or its tunnel is down.",
};
const PENDING = { code: "PENDING", message: "waiting for a response" };

/** How much longer than the previous response one may take, before the previous one counts as old. */
const PENDING_MS = 3000;
/** The most that the duration of the previous response adds to that. */
const USUAL_MAX_MS = 10000;
/** How long the server may say nothing. It responds twice a second, even while it waits for the store. */
const SILENT_MS = 7000;
const CHECK_MS = 500;

/**
 * Resolves to {data} or to {error: {code, message}}. Until then, it regularly calls `onDelay` with
 * PENDING or SILENT, and with the milliseconds so far. It stops asking once `isWanted` returns false.
 */
async function call(path, request, onDelay, isWanted = () => true) {
  // These count checks, and not time. Otherwise the server would be blamed when a laptop wakes up.
  let waitedMs = 0;
  let heardAtMs = 0;
  // The request is not aborted. A server that is only slow would then never get to respond.
  const watchdog = setInterval(() => {
    waitedMs += CHECK_MS;
    if (isWanted()) onDelay(waitedMs - heardAtMs > SILENT_MS ? SILENT : PENDING, waitedMs);
  }, CHECK_MS);
  try {
    let response = await fetch(`api/${path}`, { ...request, headers: { ...request.headers, Prefer: "respond-async" } });
    while (response.status === 202) { // see deferred_responses.py
      if (!isWanted()) return { error: PENDING };
      heardAtMs = waitedMs;
      response = await fetch(`api/${response.headers.get("Location")}`);
    }
    if (response.headers.get("Content-Type") === "application/json") return await response.json();
    if (response.status === 403) return { error: DISCONNECTED }; // another server has taken the port
    return { error: { code: "HTTP", message: `the request has failed with the status ${response.status}` } };
  } catch {
    return { error: DISCONNECTED };
  } finally {
    clearInterval(watchdog);
  }
}

export const post = (action, body, onDelay) =>
  call(action, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) }, onDelay);

/**
 * Polls a view while the page is visible, and passes on each response. Whenever the latest one has
 * become old, it passes on an error instead: PENDING, or DISCONNECTED if the server is silent.
 */
export class Poller {
  #timer;
  #round = 0;
  #usualMs = 0; // a list of many thousand entries takes seconds to read, and is not old for that

  constructor(view, intervalMs, show, parameters = () => ({})) {
    Object.assign(this, { view, intervalMs, show, parameters });
    document.addEventListener("visibilitychange", () => {
      if (document.hidden) this.show({ error: PENDING }); // the title of a hidden page is still visible
      this.refresh();
    });
  }

  /** Polls now. The response to an earlier request is dropped. */
  async refresh() {
    clearTimeout(this.#timer);
    const round = ++this.#round;
    if (document.hidden) return;
    const isWanted = () => round === this.#round;
    let tookMs = 0;
    const onDelay = (error, waitedMs) => {
      tookMs = waitedMs;
      if (error === SILENT || waitedMs > PENDING_MS + this.#usualMs) this.show({ error });
    };
    const response = await call(`${this.view}?${new URLSearchParams(this.parameters())}`, {}, onDelay, isWanted);
    if (!isWanted()) return;
    this.#usualMs = response.error ? 0 : Math.min(tookMs, USUAL_MAX_MS);
    this.#timer = setTimeout(() => this.refresh(), this.intervalMs);
    this.show(response);
  }
}
