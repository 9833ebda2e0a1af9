// A clock for a page that only the test moves.
//
// Playwright has such a clock, but it consists of several scripts. In a tab that is used again, one of them sometimes
// runs without the others, and throws.

/** Replaces the timers, the frames and the time of a page. It runs in the page, before the page's scripts. */
export function installClock() {
  const FRAME_MS = 16;
  const timers = new Map();
  let [now, last] = [1, 0];

  const add = (run, at, every) => {
    timers.set(++last, { run, at, every });
    return last;
  };
  const remove = (id) => void timers.delete(id);
  globalThis.realSetTimeout = setTimeout.bind(globalThis);
  // Yew reads the date, and leaves the rest of a slow update to a timer.
  Date.now = performance.now = () => now;
  globalThis.setTimeout = (run, ms = 0) => add(run, now + ms);
  globalThis.setInterval = (run, ms = 0) => add(run, now + ms, ms);
  globalThis.requestAnimationFrame = (run) => add(() => run(now), now + FRAME_MS);
  globalThis.clearTimeout = globalThis.clearInterval = globalThis.cancelAnimationFrame = remove;

  /** Waits for the browser's next task, so that the promises of a timer are settled before the next timer. */
  const nextTask = () =>
    new Promise((done) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = done;
      port2.postMessage(null);
    });

  // The browser reports a new size in its next real frame, which can come after any number of this clock's frames.
  const sizeListeners = new Set();
  globalThis.ResizeObserver = class extends ResizeObserver {
    constructor(listener) {
      super(listener);
      this.listener = listener;
    }
    observe(...what) {
      super.observe(...what);
      sizeListeners.add(this.listener);
    }
    disconnect() {
      super.disconnect();
      sizeListeners.delete(this.listener);
    }
  };

  /** Ends a frame as the browser does: the page learns its sizes. Its listeners measure, and so need no entries. */
  const reportSizes = () => {
    for (const listener of sizeListeners) listener([]);
    return nextTask();
  };

  /** Moves the clock in one leap, and runs the timers that are due, the earliest first. A frame comes only once. */
  globalThis.passTime = async (ms) => {
    now += ms;
    for (;;) {
      const [id, timer] = [...timers].sort(([, one], [, other]) => one.at - other.at)[0] ?? [];
      if (!(timer?.at <= now)) return reportSizes();
      if (timer.every === undefined) timers.delete(id);
      else timer.at = now + Math.max(timer.every, 1);
      timer.run();
      await nextTask();
    }
  };
}
