// Random access to the samples of a chunk. `decodeAudioData` is no option: workers do not have it, and it decodes whole
// files, which takes 700 MB for an hour. This reads what the server writes: mono FLAC (RFC 9639) in blocks of one size.

import { BitReader } from "./bit-reader.js";

const FIXED_PREDICTORS = [[], [1], [2, -1], [3, -3, 1], [4, -6, 4, -1]];

export class FlacFile {
  sampleRate;
  /** The number of samples. */
  length;
  #bytes;
  #depth;
  #blockSize;
  /** For each frame, the index of the byte after its header. */
  #frames = [];
  #decoded = { frame: -1, samples: null };

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.#bytes = bytes;
    const info = new BitReader(bytes, 10);
    this.#blockSize = info.unsigned(16);
    info.unsigned(48); // The smallest and the largest size of a frame.
    this.sampleRate = info.unsigned(20);
    const channels = info.unsigned(3) + 1;
    this.#depth = info.unsigned(5) + 1;
    this.length = info.unsigned(36);
    if (String.fromCharCode(...bytes.subarray(0, 4)) !== "fLaC" || channels !== 1) throw new Error("Not mono FLAC.");
    this.#indexFrames();
  }

  /** Fills `target` with the samples from `start` on, scaled to ±1. Entries outside the file stay as they are. */
  read(start, target) {
    const end = Math.min(start + target.length, this.length);
    const scale = 2 ** (1 - this.#depth);
    for (let position = Math.max(start, 0); position < end; ) {
      const frame = Math.floor(position / this.#blockSize);
      if (this.#decoded.frame !== frame) this.#decoded = { frame, samples: this.#decode(frame) };
      const { samples } = this.#decoded;
      const first = frame * this.#blockSize;
      const stop = Math.min(end, first + samples.length);
      for (; position < stop; position += 1) target[position - start] = samples[position - first] * scale;
    }
  }

  #indexFrames() {
    const bytes = this.#bytes;
    let index = 4;
    for (let isLast = false; !isLast && index < bytes.length; ) {
      isLast = bytes[index] >= 0x80;
      index += 4 + new BitReader(bytes, index + 1).unsigned(24);
    }
    for (; index >= 0; index = bytes.indexOf(0xff, index + 1)) {
      const end = bytes[index + 1] === 0xf8 ? frameHeaderEnd(bytes, index, this.#frames.length) : null;
      if (end !== null) this.#frames.push(end);
    }
  }

  #decode(frame) {
    const samples = new Int32Array(Math.min(this.#blockSize, this.length - frame * this.#blockSize));
    const bits = new BitReader(this.#bytes, this.#frames[frame]);
    const type = bits.unsigned(7);
    const wastedBits = bits.unsigned(1) ? bits.unary() + 1 : 0;
    const depth = this.#depth - wastedBits;
    if (type === 0) samples.fill(bits.signed(depth));
    else if (type === 1) readVerbatim(bits, depth, samples);
    else readPredicted(bits, depth, type, samples);
    return wastedBits > 0 ? samples.map((sample) => sample << wastedBits) : samples;
  }
}

/** The sync code also occurs within audio data, so a header counts only with the expected number and checksum. */
function frameHeaderEnd(bytes, start, expectedNumber) {
  const leadingOnes = Math.clz32(~(bytes[start + 4] << 24));
  let number = bytes[start + 4] & (0x7f >> leadingOnes);
  let end = start + 5;
  for (let count = 1; count < leadingOnes; count += 1) number = number * 64 + (bytes[end++] & 0x3f);
  if (number !== expectedNumber || bytes[start + 3] >> 4 !== 0) return null;
  // These codes for the block size and the sample rate say that the value follows in one or two bytes.
  end += { 6: 1, 7: 2 }[bytes[start + 2] >> 4] ?? 0;
  end += { 12: 1, 13: 2, 14: 2 }[bytes[start + 2] & 0xf] ?? 0;
  return crc8(bytes.subarray(start, end)) === bytes[end] ? end + 1 : null;
}

function crc8(bytes) {
  let crc = 0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = ((crc << 1) ^ (crc & 0x80 ? 0x07 : 0)) & 0xff;
  }
  return crc;
}

function readVerbatim(bits, depth, samples) {
  for (let index = 0; index < samples.length; index += 1) samples[index] = bits.signed(depth);
}

function readPredicted(bits, depth, type, samples) {
  const isLinear = type >= 32;
  const order = isLinear ? type - 31 : type - 8;
  readVerbatim(bits, depth, samples.subarray(0, order));
  const precision = isLinear ? bits.unsigned(4) + 1 : 0;
  const divisor = isLinear ? 2 ** bits.signed(5) : 1;
  const weights = isLinear ? Array.from({ length: order }, () => bits.signed(precision)) : FIXED_PREDICTORS[order];
  readResiduals(bits, order, samples);
  for (let index = order; index < samples.length; index += 1) {
    let sum = 0;
    for (let lag = 0; lag < order; lag += 1) sum += weights[lag] * samples[index - lag - 1];
    // The sum can exceed 32 bits, which a shift would drop.
    samples[index] += Math.floor(sum / divisor);
  }
}

function readResiduals(bits, order, samples) {
  const parameterBits = 4 + bits.unsigned(2);
  const partitions = 1 << bits.unsigned(4);
  for (let partition = 1, index = order; partition <= partitions; partition += 1) {
    const end = (samples.length / partitions) * partition;
    const parameter = bits.unsigned(parameterBits);
    if (parameter === (1 << parameterBits) - 1) {
      readVerbatim(bits, bits.unsigned(5), samples.subarray(index, end));
      index = end;
    }
    for (; index < end; index += 1) {
      const folded = (bits.unary() << parameter) | bits.unsigned(parameter);
      samples[index] = (folded >>> 1) ^ -(folded & 1);
    }
  }
}
