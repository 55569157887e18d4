// Throughput and latency, from the differences between the counters of the replicas.

import { SPAN_MAX_S, chart } from "./chart.js";
import { $, render } from "./dom.js";
import * as format from "./format.js";

const KINDS = ["writes", "reads"];
const GAP_S = 10;

export class Traffic {
  #previous = [];
  #rates = [];
  #latencies = [];

  /** Adds a point to each chart. */
  add(cluster) {
    const time = Date.now() / 1000;
    const rate = { time };
    const latency = { time };
    for (const kind of KINDS) {
      const growth = growthOf(kind, this.#previous, cluster);
      rate[kind] = growth && growth.count;
      // The dashboard's own reads are timed, but not counted.
      latency[kind] = growth?.count && growth.timed ? growth.seconds / growth.timed : null;
    }
    const isRecent = (point) => point.time >= time - SPAN_MAX_S;
    this.#rates = [...this.#rates.filter(isRecent), rate];
    this.#latencies = [...this.#latencies.filter(isRecent), latency];
    this.#previous = cluster.replicas;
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

/** How much the counters of the whole cluster have grown per second; null if that is unknown. */
function growthOf(kind, before, { replicas, leader, is_byzantine }) {
  const growths = replicas.map((replica) => growthAt(replica, kind, before)).filter(Boolean);
  // Every PBFT replica executes every request. One that lies or catches up cannot move the median.
  if (is_byzantine) return growths.toSorted((a, b) => a.count - b.count)[growths.length >> 1] ?? null;
  // Under Paxos, only leaders count requests. The zeros of the followers say nothing by themselves.
  if (!growths.some(({ node }) => node === leader)) return null;
  const sum = (field) => growths.reduce((total, growth) => total + growth[field], 0);
  return { count: sum("count"), timed: sum("timed"), seconds: sum("seconds") };
}

/** The same for one replica; null unless it has responded twice, and has not restarted. */
function growthAt({ node, endpoint, traffic, clock }, kind, before) {
  const old = before.find((replica) => replica.endpoint === endpoint);
  if (!traffic || !old?.traffic || traffic[kind].count < old.traffic[kind].count) return null;
  // This is the replica's own clock, because a survey may wait for seconds for another replica.
  const elapsed = clock - old.clock;
  // A hidden page asks nothing, and a mean over all that time would mislead.
  if (elapsed <= 0 || elapsed >= GAP_S) return null;
  const rate = (field) => (traffic[kind][field] - old.traffic[kind][field]) / elapsed;
  return { node, count: rate("count"), timed: rate("timed"), seconds: rate("seconds") };
}
