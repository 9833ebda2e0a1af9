// A browser loads no module from a disk, so `start.js` cannot say this.
if (location.protocol === "file:") {
  document.documentElement.dataset.place = "run";
  document.getElementById("loading").replaceChildren(document.getElementById("from-disk").content);
}
