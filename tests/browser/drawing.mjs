// Counts all that a page does to draw. The benchmark and the specs demand that a paused page does none of it.

/** Runs in the page, before its scripts. `takeDrawing()` then returns the counts since its last call. */
export function countDrawing() {
  const count = { frames: 0, canvasCalls: 0, changes: 0 };
  const counting = (name, call) =>
    function (...given) {
      count[name] += 1;
      return call.apply(this, given);
    };
  globalThis.requestAnimationFrame = counting("frames", requestAnimationFrame);
  const canvas = CanvasRenderingContext2D.prototype;
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(canvas))) {
    if (typeof value === "function") canvas[name] = counting("canvasCalls", value);
  }
  const observer = new MutationObserver((changes) => (count.changes += changes.length));
  observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
  globalThis.takeDrawing = () => {
    count.changes += observer.takeRecords().length;
    // An animation that follows scrolling has another timeline, and stands still by itself.
    const isRunning = ({ playState, timeline }) => playState === "running" && timeline === document.timeline;
    const taken = { ...count, animations: document.getAnimations().filter(isRunning).length };
    Object.assign(count, { frames: 0, canvasCalls: 0, changes: 0 });
    return taken;
  };
}
