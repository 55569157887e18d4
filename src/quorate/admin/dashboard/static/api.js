// Calls to the dashboard's server. The paths are relative, so they include the page's secret.

const DISCONNECTED = {
  code: "DISCONNECTED",
  message: "The dashboard's server does not respond. Run quorate ui again, and use its new address.",
};

/** Resolves to {data} or to {error: {code, message}}. */
async function call(path, options) {
  try {
    return await (await fetch(`api/${path}`, options)).json();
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

/** Polls a view while the page is visible, and passes on each response. */
export class Poller {
  #timer;
  #round = 0;

  constructor(view, intervalMs, show, parameters = () => ({})) {
    Object.assign(this, { view, intervalMs, show, parameters });
    document.addEventListener("visibilitychange", () => this.refresh());
  }

  /** Polls now. The response to an earlier request is dropped. */
  async refresh() {
    clearTimeout(this.#timer);
    if (document.hidden) return;
    const round = ++this.#round;
    const response = await call(`${this.view}?${new URLSearchParams(this.parameters())}`);
    if (round !== this.#round) return;
    this.#timer = setTimeout(() => this.refresh(), this.intervalMs);
    this.show(response);
  }
}
