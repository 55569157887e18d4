// Sends a request to `quorate play`. The documentation site replaces this file.

export async function call(request) {
  const response = await fetch("call", {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify(request),
  }).catch(() => null);
  if (!response) throw new Error("The server does not respond. Is quorate play still running?");
  if (!response.ok) throw new Error(`The server rejects the request: ${response.statusText}`);
  return response.json();
}
