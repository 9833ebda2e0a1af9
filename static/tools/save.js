// Gives a file to the person, as a download.

/** The browser reads the content after the click, and does not say when it has finished. */
const KEEP_MS = 60_000;

/** Downloads `content` (a string, bytes or a Blob) as the file `name`. `type` is a media type, such as `text/csv`. */
export function save(name, type, content) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_MS);
}
