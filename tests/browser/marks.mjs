// Watches a step of a lesson until each thing that it marks has been in view.

/**
 * Runs in the page. Plays the open step, and returns a sentence for each mark that was never drawn inside the visible
 * stage, with its label, while the step marked it.
 */
export async function unseenMarks() {
  const [FRAME_MS, MAX_FRAMES, SLACK_PX] = [100, 1200, 2];
  const all = (selector) => [...document.querySelectorAll(selector)];

  /** Whether the window and all that clips the element show it whole. A thing that is larger must fill them. */
  function isInView(element, box = element.getBoundingClientRect()) {
    const seen = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
    for (let outer = element.parentElement; outer !== document.body; outer = outer.parentElement) {
      if (getComputedStyle(outer).overflowY === "visible" && !outer.matches(".stage-area")) continue;
      const clip = outer.getBoundingClientRect();
      for (const side of ["left", "top"]) seen[side] = Math.max(seen[side], clip[side]);
      for (const side of ["right", "bottom"]) seen[side] = Math.min(seen[side], clip[side]);
    }
    const fits = (from, to) => {
      const shown = Math.min(box[to], seen[to]) - Math.max(box[from], seen[from]);
      return shown > 0 && shown + SLACK_PX >= Math.min(box[to] - box[from], seen[to] - seen[from]);
    };
    return fits("left", "right") && fits("top", "bottom");
  }

  /** What is wrong with a mark now; `null` if nothing is. A narrow picture may shorten a label, or break it in two. */
  function problemOf({ name, label }) {
    const areas = all(".stage-area [data-mark]").filter((area) => area.dataset.mark === name);
    if (areas.length === 0) return "is not drawn";
    if (!areas.some((area) => isInView(area))) return "is out of view";
    if (label === undefined) return null;
    const plain = (text) => text.replace(/\s/g, " ");
    const says = (text) =>
      plain(text).includes(plain(label)) || (text.endsWith("…") && plain(label).startsWith(plain(text.slice(0, -1))));
    const isLabel = ({ text }, index, texts) =>
      says(text) || (plain(label).startsWith(`${plain(text)} `) && says(`${text} ${texts[index + 1]?.text}`));
    const labels = painted(".stage-area").texts.filter(isLabel);
    if (labels.length === 0) return `has no label "${label}"`;
    return labels.some(({ canvas, box }) => isInView(canvas, box)) ? null : `has its label "${label}" out of view`;
  }

  const isOnItsWay = () => all('.seeking, [data-testid="later"]').length > 0;
  const isPlaying = () => all('[data-testid="play"][data-playing="true"]').length > 0;
  for (let frame = 0; frame < 2 || (isOnItsWay() && frame < MAX_FRAMES); frame++) await passTime(FRAME_MS);

  const marks = () => all("[data-marked]").map((mark) => mark.dataset);
  const problems = marks().map(() => "is never marked");
  for (let frame = 0, still = 0; problems.some(Boolean) && still < 6 && frame < MAX_FRAMES; frame++) {
    const isDue = (mark, index) => mark.name !== undefined && problems[index];
    marks().forEach((mark, index) => {
      if (isDue(mark, index)) problems[index] = problemOf(mark);
    });
    still = isPlaying() || isOnItsWay() ? 0 : still + 1;
    await passTime(FRAME_MS);
  }
  return marks().flatMap(({ marked }, index) => (problems[index] ? [`${marked} ${problems[index]}`] : []));
}
