// Runs the playground under Pyodide. scripts/docsite/playground.py puts the files into python/.

import { loadPyodide } from "./python/pyodide.mjs";

const python = loadPyodide();
const installed = new Set();

async function download(name) {
  const response = await fetch(`python/${name}.zip`);
  if (!response.ok) throw new Error(`${response.url}: ${response.statusText}`);
  return response.arrayBuffer();
}

async function install(name) {
  if (installed.has(name)) return;
  const [pyodide, archive] = await Promise.all([python, download(name)]);
  const extractDir = pyodide.runPython("import site; site.getsitepackages()[0]");
  pyodide.unpackArchive(archive, "zip", { extractDir });
  pyodide.runPython("import importlib; importlib.invalidate_caches()");
  installed.add(name);
}

const playground = Promise.all([python, install("msgspec"), install("quorate")]).then(([pyodide]) =>
  pyodide.runPython("from quorate.workbench.playground.api import Playground; Playground()"));

onmessage = async ({ data: request }) => {
  try {
    if (request.action === "search") await install("numpy"); // large, and only the checker needs it
    postMessage((await playground).call(JSON.stringify(request)));
  } catch (error) {
    postMessage(JSON.stringify({ error: `Python has failed: ${error.message}` }));
  }
};
