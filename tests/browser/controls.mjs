// Counts what a reader can operate, for the specs that limit it.

/**
 * Runs in the page. Counts the controls outside the picture. A term in a sentence is part of the text, and the link that
 * skips to the picture is only there for the keyboard.
 */
export function countControls() {
  const all = document.querySelectorAll("#app .page :is(a[href], button, input, select, textarea, summary)");
  return [...all].filter((one) => one.checkVisibility() && !one.closest(".drawing-sheet, .term, .skip")).length;
}
