// Reads, writes and names timed segments. All times in this folder are milliseconds of the chunk.

import { formatSeconds } from "../i18n/format.js";
import { t } from "../i18n/messages.js";

/**
 * @typedef {{start: number, end: number}} Stretch
 * @typedef {Stretch & {track: string}} Region its track is a speaker or a label
 * @typedef {Record<string, string>} Answers the stored answers about one segment, by question
 * @typedef {Region & {id: number, answers: Answers}} Segment
 */

const MAX_DESCRIBED = 12;
const MAX_REMEMBERED = 32;
/** @type {Map<string, Region[]>} */
const parsed = new Map();
let lastID = 0;

/**
 * The segments of a stored answer. Forms ask once for each segment, so recent results are kept.
 *
 * @param {string} answer
 * @returns {Region[]}
 */
export function readRegions(answer) {
  const region = (/** @type {any} */ { start, end, speaker, label }) => ({ start, end, track: speaker ?? label });
  const regions = parsed.get(answer) ?? JSON.parse(answer || "[]").map(region);
  if (parsed.size >= MAX_REMEMBERED) parsed.clear();
  parsed.set(answer, regions);
  return regions;
}

/** @type {(regions: Region[], hasSpeakers: boolean) => string} */
export function writeRegions(regions, hasSpeakers) {
  const member = hasSpeakers ? "speaker" : "label";
  return JSON.stringify(regions.map(({ start, end, track }) => ({ end, [member]: track, start })));
}

/** @type {(region: Region, answers?: Answers) => Segment} */
export function newSegment({ start, end, track }, answers = {}) {
  lastID += 1;
  return { id: lastID, start, end, track, answers };
}

/** @type {(a: Stretch, b: Stretch) => number} */
export function byTime(a, b) {
  return a.start - b.start || a.end - b.end;
}

/** @type {(a: Stretch, b: Stretch) => number} negative if they are apart */
export function overlap(a, b) {
  return Math.min(a.end, b.end) - Math.max(a.start, b.start);
}

/** @param {Region[]} regions */
export function tracksOf(regions) {
  return [...new Set(regions.map(({ track }) => track))];
}

/** @type {(region: Region, digits?: number) => string} */
export function regionName({ start, end, track }, digits = 1) {
  return `${track} ${formatSeconds(start / 1000, digits)}–${formatSeconds(end / 1000, digits)}`;
}

/**
 * The first segments in one line, each with what is said about it.
 *
 * @param {Region[]} regions
 * @param {(position: number) => string} [about]
 */
export function describeRegions(regions, about = () => "") {
  const texts = regions.slice(0, MAX_DESCRIBED)
    .map((region, position) => [regionName(region), about(position)].filter(Boolean).join(": "));
  if (regions.length > texts.length) texts.push(t("segments.more", { number: regions.length - texts.length }));
  return texts.join(" | ") || t("segments.none");
}
