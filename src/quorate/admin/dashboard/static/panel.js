// A card that shows one view of the server, and says why if it cannot.

import { Poller, post } from "./api.js";
import { toast } from "./dialogs.js";
import { $, html, render } from "./dom.js";
import * as format from "./format.js";
import { Pager } from "./pager.js";
import { empty, heading } from "./widgets.js";

const INTERVAL_MS = 2000;
const OBSOLETE_MS = 300; // a prompt response replaces obsolete content without a flicker
const ACCESS_ERRORS = { PERMISSION_DENIED: "Permission denied", UNAUTHENTICATED: "Not authenticated" };

const explain = ({ code, message }) => (code in ACCESS_ERRORS ? `${ACCESS_ERRORS[code]}: ${message}` : message);

/**
 * A subclass names its view, which is also the id of its section, and implements `content(data, isOld)`.
 * It shows its list through `pager`, and may implement `summary(data)`, `controls()`, `isEmpty(data)` and `parameters()`.
 */
export class Panel {
  #data;
  #readAt;
  #error;
  #wasUsed = false;
  #obsoleteTimer;
  user = { admin: true };

  constructor(view, title) {
    this.title = title;
    this.element = $(`#${view}`);
    this.pager = new Pager(title.toLowerCase(), () => this.draw());
    this.poller = new Poller(view, INTERVAL_MS, (response) => this.#show(response), () => this.parameters());
  }

  parameters() {
    return {};
  }

  summary() {}

  controls() {}

  isEmpty(data) {
    return !data.length;
  }

  refresh() {
    return this.poller.refresh();
  }

  /** Polls for something else than the panel shows, so that the present content must go even in an outage. */
  navigate() {
    this.#obsoleteTimer ??= setTimeout(() => this.#show({}), OBSOLETE_MS);
    return this.refresh();
  }

  /** Tells the panel who the user is, so that it can explain what is missing. */
  setUser(user) {
    this.user = user;
    this.draw();
  }

  /** What to show in place of an empty list of things that need this permission. */
  none(things, permission, ...hint) {
    if (this.user.admin) return empty(`There are no ${things}. `, hint);
    const need = `They need the ${permission} permission for their names.`;
    return empty(`There are no ${things} that ${this.user.name} may see. ${need}`);
  }

  draw() {
    const data = this.#data;
    const error = this.#error;
    const reason = error?.code === "DISCONNECTED" ? "the page is disconnected" : error && explain(error); // the header says more
    const problem = error && (data ? `Not up to date (read ${format.relative(this.#readAt)}): ${reason}` : reason);
    // A panel that has been in use stays open. Otherwise each short-lived lock would move the page.
    this.#wasUsed ||= Boolean(data) && !this.isEmpty(data);
    this.element.classList.toggle("folded", !this.#wasUsed && Boolean(data || !error));
    render(
      this.element,
      heading(this.title, html("small", {}, data && this.summary(data)), this.controls()),
      html("p", { class: "problem" }, problem),
      html("div", { class: error ? "content stale" : "content" }, data && this.content(data, Boolean(error))),
    );
  }

  /** Carries out an action of the server, and tells the user how it went. */
  async act(action, body, confirmation) {
    const onDelay = ({ code, message }) =>
      code === "PENDING"
        ? toast("The request was sent. Waiting for a response…", "plain")
        : toast(`${message} The request may still take effect.`, "bad");
    const { error } = await post(action, body, onDelay);
    toast(error ? explain(error) : confirmation, error ? "bad" : "good");
    await this.refresh();
  }

  #show({ data, error }) {
    // During an outage the last response is still useful. After a rejection it must go.
    if (!error || error.code in ACCESS_ERRORS || this.#obsoleteTimer) this.#data = data;
    clearTimeout(this.#obsoleteTimer);
    this.#obsoleteTimer = undefined;
    if (data) this.#readAt = Date.now() / 1000;
    // In an outage, each request waits before it fails. The store's error says more than the wait.
    const isExplained = this.#error && this.#error.code !== "DISCONNECTED";
    if (error?.code !== "PENDING" || !isExplained) this.#error = error;
    this.draw();
  }
}
