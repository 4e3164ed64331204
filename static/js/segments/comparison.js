// Lays one answer's segments over another's. This is only for display: the server does the voting.

import { byTime, overlap, tracksOf } from "./segments.js";

/** @typedef {import("./segments.js").Region} Region */

/** A segment may reach this far into its neighbour's time without being about it. */
const STRAY = 500;
/** @type {WeakMap<Region[], WeakMap<Region[], number[][]>>} */
const known = new WeakMap();

/**
 * The positions of every two segments that overlap, whatever their tracks. Both lists are in time order.
 *
 * @param {Region[]} first
 * @param {Region[]} second
 */
function* overlapping(first, second) {
  /** @type {number[]} */
  let open = [];
  let next = 0;
  for (const [position, region] of first.entries()) {
    for (; next < second.length && second[next].start < region.end; next += 1) open.push(next);
    open = open.filter((other) => second[other].end > region.start);
    for (const other of open) {
      if (second[other].start >= region.end) break;
      yield [position, other];
    }
  }
}

/**
 * Renames speakers one to one after those of `reference`, the pairs that share most time first. Others stay apart.
 *
 * @template {Region} T
 * @param {T[]} regions
 * @param {Region[]} reference
 */
export function withMatchedSpeakers(regions, reference) {
  const shared = new Map();
  for (const [own, other] of overlapping(regions, reference)) {
    const pair = `${regions[own].track}\n${reference[other].track}`;
    shared.set(pair, (shared.get(pair) ?? 0) + overlap(regions[own], reference[other]));
  }
  const [names, taken] = [new Map(), new Set(tracksOf(reference))];
  const free = new Set(taken);
  for (const [pair] of [...shared].sort((a, b) => b[1] - a[1])) {
    const [own, other] = pair.split("\n");
    if (!names.has(own) && free.delete(other)) names.set(own, other);
  }
  for (const own of tracksOf(regions).filter((track) => !names.has(track))) {
    let name = own;
    while (taken.has(name)) name += "′";
    taken.add(name);
    names.set(own, name);
  }
  return regions.map((region) => ({ ...region, track: names.get(region.track) }));
}

/**
 * For each segment, the positions of the others that are about the same sound, the longest overlap first.
 *
 * @type {(regions: Region[], others: Region[], hasSpeakers: boolean) => number[][]}
 */
export function counterparts(regions, others, hasSpeakers) {
  const results = known.get(regions) ?? new WeakMap();
  if (!results.has(others)) {
    const result = regions === others
      ? regions.map((_, position) => [position])
      : pair(regions, hasSpeakers ? withMatchedSpeakers(others, regions) : others);
    known.set(regions, results.set(others, result));
  }
  return results.get(others) ?? [];
}

/** @type {(regions: Region[], others: Region[]) => number[][]} */
function pair(regions, others) {
  const found = regions.map(() => /** @type {number[]} */ ([]));
  for (const [own, other] of overlapping(regions, others)) {
    const [a, b] = [regions[own], others[other]];
    const needed = Math.min(STRAY, (a.end - a.start) / 2, (b.end - b.start) / 2);
    if (a.track === b.track && overlap(a, b) >= needed) found[own].push(other);
  }
  return regions.map((region, own) => found[own].sort((a, b) => overlap(region, others[b]) - overlap(region, others[a])));
}

/**
 * The stretches of each track that only one of the two marks.
 *
 * @type {(first: Region[], second: Region[]) => Region[]}
 */
export function differences(first, second) {
  const edges = [first, second].flatMap((regions, side) =>
    regions.flatMap(({ start, end, track }) => [{ time: start, track, side, step: 1 }, { time: end, track, side, step: -1 }]),
  );
  const [found, tracks] = [/** @type {Region[]} */ ([]), new Map()];
  for (const { time, track, side, step } of edges.sort((a, b) => a.time - b.time)) {
    const { since, depths } = tracks.get(track) ?? { since: 0, depths: [0, 0] };
    if (time > since && (depths[0] === 0) !== (depths[1] === 0)) found.push({ start: since, end: time, track });
    depths[side] += step;
    tracks.set(track, { since: time, depths });
  }
  return found.sort(byTime);
}
