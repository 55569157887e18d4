// Throughput and latency, from the differences between the counters of the replicas.

import { SPAN_MAX_S, chart } from "./chart.js";
import { $, render } from "./dom.js";
import * as format from "./format.js";

const KINDS = ["writes", "reads"];
const GAP_S = 10;

export class Traffic {
  #previous = { surveyedAt: -Infinity, replicas: [] };
  #rates = [];
  #latencies = [];

  /** Adds a point to each chart. Rates use the server's time, because a response may wait for the verdict. */
  add(replicas, surveyedAt) {
    const time = Date.now() / 1000;
    const elapsed = surveyedAt - this.#previous.surveyedAt;
    const rate = { time };
    const latency = { time };
    for (const kind of KINDS) {
      // A hidden page asks nothing, and a mean over all that time would mislead.
      const growth = elapsed < GAP_S ? growthOf(kind, this.#previous.replicas, replicas) : null;
      rate[kind] = growth && growth.count / elapsed;
      // The dashboard's own reads are timed, but not counted.
      latency[kind] = growth?.count && growth.timed ? growth.seconds / growth.timed : null;
    }
    const isRecent = (point) => point.time >= time - SPAN_MAX_S;
    this.#rates = [...this.#rates.filter(isRecent), rate];
    this.#latencies = [...this.#latencies.filter(isRecent), latency];
    this.#previous = { surveyedAt, replicas };
    this.draw();
  }

  draw() {
    render($("#throughput"), chart({
      title: "Throughput",
      unit: "per second",
      points: this.#rates,
      series: KINDS,
      label: format.count,
      floor: 10,
    }));
    render($("#latency"), chart({
      title: "Latency",
      unit: "mean",
      points: this.#latencies,
      series: KINDS,
      label: format.milliseconds,
      floor: 0.002,
    }));
  }
}

/** The sum over the replicas that responded twice and did not restart; null if there is none. */
function growthOf(kind, before, after) {
  let sum = null;
  for (const replica of after) {
    const old = before.find(({ endpoint }) => endpoint === replica.endpoint)?.traffic?.[kind];
    const present = replica.traffic?.[kind];
    if (!old || !present || present.count < old.count) continue;
    sum ??= { count: 0, timed: 0, seconds: 0 };
    for (const field in sum) sum[field] += present[field] - old[field];
  }
  return sum;
}
