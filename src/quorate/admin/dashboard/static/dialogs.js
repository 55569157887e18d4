// What appears above the page: a question before an action, and the message about its outcome.

import { $, html, render } from "./dom.js";

const TOAST_MS = 6000;

let toastTimer;

export function toast(text, tone) {
  const element = $("#toast");
  element.className = tone;
  render(element, text);
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => element.replaceChildren(), TOAST_MS);
}

/** Resolves to whether the user has pressed the button `label`. The focus starts on Cancel. */
export function ask(question, paragraphs, label) {
  const dialog = $("dialog");
  // The second click of a double click must not answer the question that the first has opened.
  const button = (text, answer) => html("button", { onclick: ({ detail }) => detail > 1 || dialog.close(answer) }, text);
  dialog.replaceChildren(
    html("h2", { id: "question" }, question),
    ...paragraphs.filter(Boolean).map((text) => html("p", {}, text)),
    html("div", { class: "buttons" }, button("Cancel", ""), button(label, "yes")),
  );
  dialog.returnValue = "";
  dialog.showModal();
  return new Promise((resolve) => (dialog.onclose = () => resolve(dialog.returnValue === "yes")));
}
