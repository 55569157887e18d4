// Numbers and times as people read them.

const THREE_DIGITS = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });

export const count = (number) => Math.round(number).toLocaleString("en");

export const plural = (number, noun) => `${count(number)} ${noun}${number === 1 ? "" : "s"}`;

export const milliseconds = (seconds) => `${THREE_DIGITS.format(seconds * 1000)} ms`;

export function bytes(size) {
  const power = Math.min(4, Math.floor(Math.log2(size || 1) / 10));
  const number = size / 1024 ** power; // up to 1,023, which has four digits
  return `${number < 1000 ? THREE_DIGITS.format(number) : count(number)} ${["B", "KiB", "MiB", "GiB", "TiB"][power]}`;
}

export function duration(seconds) {
  for (const [unit, size] of [["d", 86400], ["h", 3600], ["min", 60]]) {
    if (seconds >= 2 * size) return `${Math.floor(seconds / size)} ${unit}`;
  }
  return `${Math.max(0, Math.round(seconds))} s`;
}

/** Times are seconds since 1970, or text in ISO 8601. */
const dateOf = (time) => new Date(typeof time === "number" ? time * 1000 : time);

export const secondsBetween = (start, end) => (dateOf(end) - dateOf(start)) / 1000;

export const age = (time) => (Date.now() - dateOf(time)) / 1000;

export const relative = (time) =>
  age(time) < 0 ? `in ${duration(-age(time))}` : `${duration(age(time))} ago`;

/** The local time of day, with the date unless that is today. */
export function clock(time, options = {}) {
  const date = dateOf(time);
  const isToday = date.toDateString() === new Date().toDateString();
  const day = isToday ? {} : { month: "short", day: "numeric" };
  const text = date.toLocaleTimeString([], { ...day, ...options, hourCycle: "h23" });
  return text.replace(/\p{Cf}/gu, "").replace(/\p{Z}/gu, " "); // some locales have what dom.js would escape
}

export const processName = ({ host, pid }) => `${host}:${pid}`;
