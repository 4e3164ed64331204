import { element } from "../dom.js";

/**
 * @typedef {import("./segments.js").Stretch} Stretch
 * @typedef {Stretch & {color: string, row?: number, opacity?: number, border?: number, isDashed?: boolean, text?: string}} Box
 * @typedef {ReturnType<Palette["read"]>} Colors
 */

const TRACK_COLORS = 8;
const MIN_TEXT_PIXELS = 24;
const MIN_BORDERED_PIXELS = 4;

/** @param {number} index of a track */
export function colorClass(index) {
  return `color-${index % TRACK_COLORS}`;
}

/** The style sheet's colours in a form that a canvas understands. */
export class Palette {
  element = element(
    "div",
    { hidden: true },
    ["ink", "line"].map((token) => element("i", { style: { color: `var(--${token})` } })),
    Array.from({ length: TRACK_COLORS }, (_, index) =>
      element("i", { class: colorClass(index), style: { color: "var(--span)" } })),
  );

  read() {
    const [ink, line, ...tracks] = Array.from(this.element.children, (probe) => getComputedStyle(probe).color);
    const font = `13px ${getComputedStyle(this.element).fontFamily}`;
    return { ink, line, font, track: (/** @type {number} */ index) => tracks[index % TRACK_COLORS] };
  }
}

/**
 * Draws the boxes that are in view. A canvas stays quick with thousands, where elements would not.
 *
 * @param {HTMLCanvasElement} canvas
 * @param {Box[]} boxes
 * @param {{view: Stretch, colors: Colors, rows?: number}} options
 */
export function drawLane(canvas, boxes, { view, colors, rows = 1 }) {
  const { clientWidth, clientHeight } = canvas;
  [canvas.width, canvas.height] = [clientWidth * devicePixelRatio, clientHeight * devicePixelRatio];
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  context.scale(devicePixelRatio, devicePixelRatio);
  Object.assign(context, { font: colors.font, textBaseline: "middle" });
  const x = (/** @type {number} */ time) =>
    Math.min(Math.max(((time - view.start) / (view.end - view.start)) * clientWidth, -4), clientWidth + 4);
  const height = clientHeight / rows - 2;
  for (const { start, end, color, row = 0, opacity = 0.2, border = 0, isDashed, text } of boxes) {
    if (end < view.start || start > view.end) continue;
    const [left, top, width] = [x(start), row * (height + 2) + 1, Math.max(x(end) - x(start), 1)];
    const isThin = border > 0 && width < MIN_BORDERED_PIXELS;
    Object.assign(context, { fillStyle: color, globalAlpha: isThin ? 0.7 : opacity });
    context.fillRect(left, top, width, height);
    if (border === 0 || isThin) continue;
    Object.assign(context, { fillStyle: colors.ink, strokeStyle: color, lineWidth: border, globalAlpha: 1 });
    context.setLineDash(isDashed ? [4, 3] : []);
    context.strokeRect(left + border / 2, top + border / 2, width - border, height - border);
    if (!text || width < MIN_TEXT_PIXELS) continue;
    context.save();
    context.beginPath();
    context.rect(left, top, width - 4, height);
    context.clip();
    context.fillText(text.slice(0, width / 3), Math.max(left, 0) + 5, top + height / 2 + 1);
    context.restore();
  }
}
