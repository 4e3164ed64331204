// Everything that takes time in proportion to a recording's length runs here, off the page's main thread.

import { FlacFile } from "./flac.js";
import { quietStretches } from "./quiet-stretches.js";
import { spectrogram } from "./spectrogram.js";
import { wavFile } from "./wav.js";

/** A chunk and its two neighbours. */
const MAX_OPEN_FILES = 3;
const files = new Map();

const operations = {
  /** Parses BBC audiowaveform JSON (version 2, 8 bits, mono), whose `data` alternates minimum and maximum. */
  async peaks({ blob }) {
    const json = JSON.parse(await blob.text());
    const data = Int8Array.from(json.data);
    const loudest = data.reduce((max, value) => Math.max(max, Math.abs(value)), 0) / 128;
    const perSecond = json.sample_rate / json.samples_per_pixel;
    const pauses = json.pauses ?? quietStretches(data, perSecond);
    return { data, loudest, sampleRate: json.sample_rate, perSecond, pauses };
  },

  /** The minimum and maximum of each column, alternating. */
  async envelope({ columns, ...span }) {
    const { signal, first, end } = await open(span);
    const samples = signal.read(first, end - first);
    const envelope = new Float32Array(2 * columns);
    samples.forEach((sample, index) => {
      const column = 2 * Math.floor((index / samples.length) * columns);
      envelope[column] = Math.min(envelope[column], sample);
      envelope[column + 1] = Math.max(envelope[column + 1], sample);
    });
    return envelope;
  },

  async spectrogram({ width, height, maxFrequency, ...span }) {
    const { signal, first, end } = await open(span);
    return spectrogram(signal, { first, end, width, height, maxFrequency });
  },

  async excerpt(span) {
    const { signal, first, end } = await open(span);
    return wavFile(signal.read(first, end - first), signal.sampleRate);
  },
};

addEventListener("message", async ({ data: { id, operation, request } }) => {
  try {
    postMessage({ id, result: await operations[operation](request) });
  } catch (error) {
    postMessage({ id, error: error.message });
  }
});

/** Joins consecutive recordings into one signal, and converts a span of it from seconds to samples. */
async function open({ recordings, from, to }) {
  const parts = await Promise.all(recordings.map(openFile));
  const { sampleRate } = parts[0];
  const read = (start, count) => {
    const samples = new Float32Array(count);
    for (const part of parts) {
      part.read(start, samples);
      start -= part.length;
    }
    return samples;
  };
  return { signal: { sampleRate, read }, first: Math.round(from * sampleRate), end: Math.round(to * sampleRate) };
}

function openFile({ url, blob }) {
  const file = files.get(url) ?? blob.arrayBuffer().then((buffer) => new FlacFile(new Uint8Array(buffer)));
  files.delete(url);
  files.set(url, file);
  if (files.size > MAX_OPEN_FILES) files.delete(files.keys().next().value);
  return file;
}
