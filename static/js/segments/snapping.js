// Finds the times that edges and the playhead are drawn to, and the speech between the pauses.

import { byTime } from "./segments.js";

/** @typedef {import("./segments.js").Stretch} Stretch */

/** Shorter pauses do not end a segment, and shorter sounds do not make one. */
const MIN_PAUSE = 300;
const MIN_SPEECH = 100;

/** @type {(pauses: number[][] | undefined, segments: Stretch[]) => number[]} in no order */
export function edgesOf(pauses, segments) {
  return [...(pauses ?? []).flat(), ...segments.flatMap(({ start, end }) => [start, end])];
}

/** @type {(time: number, edges: number[], reach: number) => number} the nearest edge in reach, or else the time */
export function snapped(time, edges, reach) {
  const nearest = edges.reduce((best, edge) => (Math.abs(edge - time) < Math.abs(best - time) ? edge : best), Infinity);
  return Math.abs(nearest - time) <= reach ? nearest : time;
}

/** @type {(pauses: number[][], segments: Stretch[], duration: number) => Stretch[]} */
export function unmarkedSpeech(pauses, segments, duration) {
  const bounds = new Set([0, duration, ...edgesOf([], segments)]);
  const gaps = pauses.map(([start, end]) => ({ start, end }))
    .filter(({ start, end }) => end - start >= MIN_PAUSE || bounds.has(start) || bounds.has(end));
  const speech = [];
  let reached = 0;
  for (const { start, end } of [...gaps, ...segments, { start: duration, end: duration }].sort(byTime)) {
    if (start - reached >= MIN_SPEECH) speech.push({ start: reached, end: start });
    reached = Math.max(reached, end);
  }
  return speech;
}
