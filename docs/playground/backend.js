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

// The page is not one of the site's own, so it adds a link to the site, and follows its theme.
const site = new URL("../", import.meta.url);
const brand = document.querySelector(".brand");
const link = Object.assign(document.createElement("a"), { href: `${site}index.html`, textContent: "Documentation" });
brand.after(link);
try {
  const scheme = JSON.parse(localStorage.getItem(`${site.pathname}.__palette`))?.color.scheme;
  if (scheme) document.documentElement.style.colorScheme = scheme === "slate" ? "dark" : "light";
} catch {
  // The browser blocks the storage, so the page follows the system's theme.
}
