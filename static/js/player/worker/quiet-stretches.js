const MIN_SECONDS = 0.1;

/**
 * Estimates the pauses, in milliseconds, of a chunk that lacks the chunker's: an old one, or one whose cut was moved.
 *
 * @param {Int8Array} peaks minimum and maximum, alternating
 * @param {number} perSecond
 */
export function quietStretches(peaks, perSecond) {
  const levels = new Uint8Array(peaks.length / 2).map((_, index) => peaks[2 * index + 1] - peaks[2 * index]);
  const sorted = levels.slice().sort();
  const [noise, speech] = [0.1, 0.95].map((share) => sorted[Math.floor(share * sorted.length)]);
  const threshold = Math.max(1, speech / 16, Math.min(2.5 * noise, speech / 2));
  const pauses = [];
  for (let start = 0, end = 0; end <= levels.length; end += 1) {
    if (end < levels.length && levels[end] < threshold) continue;
    if (end - start >= MIN_SECONDS * perSecond) pauses.push([start, end].map((at) => Math.round((1000 * at) / perSecond)));
    start = end + 1;
  }
  return pauses;
}
