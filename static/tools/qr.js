// A link as a QR code that a class can scan. `docs/guide/handouts.md` has the calculation behind the two limits.

const { encode } = await partitura.tool("uqr");

/** The longest link for the back row, in bytes: a code of 77 × 77 squares. */
export const FROM_THE_BACK = 520;
/** The same for a camera that zooms to 2×: 117 × 117 squares. */
export const WITH_ZOOM = 1273;

/** A canvas with one pixel for each square. It is black on white in both themes, because some scanners need that. */
export function draw(link) {
  // A screen has no stains, so larger squares help more than error correction does.
  const { data, size } = encode(link, { ecc: "L", boostEcc: true, border: 4 });
  const canvas = Object.assign(document.createElement("canvas"), { width: size, height: size, className: "qr", role: "img", ariaLabel: "QR code of the link" });
  const pen = canvas.getContext("2d");
  pen.fillStyle = "#fff";
  pen.fillRect(0, 0, size, size);
  pen.fillStyle = "#000";
  data.forEach((squares, y) => squares.forEach((isDark, x) => isDark && pen.fillRect(x, y, 1, 1)));
  return canvas;
}
