// Starts `static/service-worker.js`, and tells the visitor when the page works offline or has a new version.

const workers = navigator.serviceWorker;

/** Keeps the host's newest release in this browser. `release` is the one of this tab. Throws if a file did not arrive. */
export async function keep(release) {
  let hasNewest = false;
  workers.onmessage = ({ data: kept }) => {
    if (kept === release) document.getElementById("offline").hidden = false;
    else if (hasNewest) offerReload();
  };
  // What follows needs the network. This does not.
  workers.controller?.postMessage(release);

  const registration = await workers.register("./service-worker.js");
  if (!registration.installing) await registration.update();
  const newest = registration.installing ?? registration.waiting ?? registration.active;
  while (newest.state !== "activated") {
    if (newest.state === "redundant") throw new Error("A part of the page did not arrive.");
    await new Promise((changed) => (newest.onstatechange = changed));
  }
  hasNewest = true;
  newest.postMessage(release);
}

/** The page never reloads by itself: a class may be watching. */
async function offerReload() {
  await partitura.style("offline");
  if (window !== top || document.querySelector(".new-version")) return;
  const note = Object.assign(document.createElement("div"), { className: "new-version", role: "status" });
  const button = (textContent, onclick) => Object.assign(document.createElement("button"), { textContent, onclick });
  note.append("A new version is ready.", button("Reload", () => location.reload()), button("Later", () => note.remove()));
  document.body.append(note);
}
