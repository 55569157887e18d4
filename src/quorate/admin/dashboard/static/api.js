// Calls to the dashboard's server. The paths are relative, so they include the page's secret.

const DISCONNECTED = {
  code: "DISCONNECTED",
  message: "The dashboard's server does not respond. Run quorate ui again, and use its new address.",
};

const SILENT = {
  code: "DISCONNECTED",
  message: "The dashboard's server has stopped responding. Check whether quorate ui is suspended, or its tunnel is down.",
};
const PENDING = { code: "PENDING", message: "waiting for the dashboard's server" };

/** How long a response may take before the previous one counts as old. */
const PENDING_MS = 3000;
/** How long the server may respond to no request at all. It waits up to 5 s for the store. */
const SILENT_MS = 7000;
const CHECK_MS = 500;

let respondedAt = performance.now();
document.addEventListener("visibilitychange", () => (respondedAt = performance.now()));

/** Resolves to {data} or to {error: {code, message}}. */
async function call(path, options) {
  try {
    const response = await (await fetch(`api/${path}`, options)).json();
    respondedAt = performance.now();
    return response;
  } catch {
    return { error: DISCONNECTED };
  }
}

export const post = (action, body) =>
  call(action, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify(body),
  });

/**
 * Polls a view while the page is visible, and passes on each response. Whenever the latest one has
 * become old, it passes on an error instead: PENDING, or DISCONNECTED if the server is silent.
 */
export class Poller {
  #timer;
  #watchdog;
  #round = 0;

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
    if (document.hidden) return this.#stopWatchdog();
    this.#startWatchdog();
    const response = await call(`${this.view}?${new URLSearchParams(this.parameters())}`);
    if (round !== this.#round) return;
    this.#stopWatchdog();
    this.#timer = setTimeout(() => this.refresh(), this.intervalMs);
    this.show(response);
  }

  // The request is not aborted. A server that is only slow would then never get to respond.
  #startWatchdog() {
    const askedAt = performance.now();
    this.#watchdog ??= setInterval(() => {
      const now = performance.now();
      if (now - askedAt > PENDING_MS) this.show({ error: now - respondedAt > SILENT_MS ? SILENT : PENDING });
    }, CHECK_MS);
  }

  #stopWatchdog() {
    clearInterval(this.#watchdog);
    this.#watchdog = undefined;
  }
}
