// On the documentation site, this replaces the playground's backend.js: Python runs in a worker.

const worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
const failure = new Promise((_, reject) => {
  worker.onerror = (event) => reject(new Error(`Python could not be loaded. ${event.message ?? ""}`));
});

/** The page makes one call at a time. */
export function call(request) {
  const answer = new Promise((resolve) => {
    worker.onmessage = ({ data }) => resolve(JSON.parse(data));
  });
  worker.postMessage(request);
  return Promise.race([answer, failure]);
}
