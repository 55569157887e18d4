// Starts the panels, and shows the user's name and the namespace.

import { Poller } from "./api.js";
import { Cluster } from "./cluster.js";
import { $, html, render } from "./dom.js";
import { Jobs } from "./jobs.js";
import { Keys } from "./keys.js";
import { Locks } from "./locks.js";
import { Objects } from "./objects.js";
import { Transactions } from "./transactions.js";

const USER_INTERVAL_MS = 5000;

const panels = [new Jobs(), new Locks(), new Objects(), new Transactions(), new Keys()];

const user = new Poller("user", USER_INTERVAL_MS, ({ data }) => {
  if (!data) return;
  const access = data.admin ? "administrator" : "sees only what its roles allow";
  const who = data.name ? [html("b", {}, data.name), ` · ${access}`] : ["Authentication is off"];
  const where = data.namespace ? ["Namespace ", html("b", {}, data.namespace)] : [];
  render($("#user"), where, html("span", { class: "who" }, data.namespace && " · ", who));
  for (const panel of panels) panel.setUser(data);
});

// An Enter key that is held down would press the focused button again and again.
document.addEventListener("keydown", (event) => event.repeat && event.key === "Enter" && event.preventDefault());

for (const panel of panels) panel.draw();
for (const source of [new Cluster(), user, ...panels]) source.refresh();
