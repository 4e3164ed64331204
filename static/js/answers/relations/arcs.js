// The curves between the ends of relations. Lengths are in pixels.

import { svgElement } from "../../dom.js";

/**
 * @typedef {[number, number]} Point
 * @typedef {[Point, Point, Point, Point]} Curve a cubic Bézier curve
 */

/** How far the control points lie from the ends. A longer curve bends further, and so clears the shorter ones. */
const [MIN_BEND, MAX_BEND, BEND_PER_PIXEL] = [12, 40, 0.08];
/** A curve leaves beside the middle of a word, so that it does not hide one that arrives. */
const LEAVING_OFFSET = 6;

/** @param {number} distance */
function bend(distance) {
  return Math.min(MIN_BEND + BEND_PER_PIXEL * Math.abs(distance), MAX_BEND);
}

/**
 * Above a line of text, or from one line to another.
 *
 * @type {(from: DOMRect, to: DOMRect) => Curve}
 */
export function curveInText(from, to) {
  const [middle, end] = [from, to].map(({ x, width }) => x + width / 2);
  const start = middle + (end < middle ? -LEAVING_OFFSET : LEAVING_OFFSET);
  if (from.top < to.bottom && to.top < from.bottom) {
    const top = from.top - bend(end - start);
    return [[start, from.top], [start, top], [end, top], [end, to.top]];
  }
  const [y0, y1] = from.top < to.top ? [from.bottom, to.top] : [from.top, to.bottom];
  return [[start, y0], [start, (y0 + y1) / 2], [end, (y0 + y1) / 2], [end, y1]];
}

/**
 * In the margin to the left of two rows.
 *
 * @type {(from: DOMRect, to: DOMRect) => Curve}
 */
export function curveBesideRows(from, to) {
  const [middle, end] = [from, to].map(({ y, height }) => y + height / 2);
  const start = middle + (end < middle ? -LEAVING_OFFSET : LEAVING_OFFSET);
  const left = from.left - MIN_BEND - bend(end - start);
  return [[from.left, start], [left, start], [left, end], [to.left, end]];
}

/** @type {(curve: Curve, look: {label?: string, isDirected: boolean, className: string}) => SVGElement} */
export function arc([a, b, c, d], { label, isDirected, className }) {
  const [x, y] = [0, 1].map((axis) => (a[axis] + 3 * b[axis] + 3 * c[axis] + d[axis]) / 8);
  const degrees = (Math.atan2(d[1] - c[1], d[0] - c[0]) * 180) / Math.PI;
  return svgElement(
    "g",
    { class: className },
    svgElement("path", { d: `M${a} C${b} ${c} ${d}` }),
    isDirected && svgElement("polygon", { points: "1,0 -6,-4 -6,4", transform: `translate(${d}) rotate(${degrees})` }),
    label && svgElement("text", { x, y }, label),
  );
}
