/**
 * A mono WAV file of 16 bits.
 *
 * @param {Float32Array} samples between -1 and 1
 */
export function wavFile(samples, sampleRate) {
  const data = Int16Array.from(samples, (sample) => Math.floor(sample * 32768));
  const [pcm, mono, bytesPerSample, bitsPerSample] = [1, 1, 2, 16];
  const parts = [
    ["RIFF", Uint32Array.of(36 + data.byteLength), "WAVE"],
    ["fmt ", Uint32Array.of(16), Uint16Array.of(pcm, mono), Uint32Array.of(sampleRate, sampleRate * bytesPerSample)],
    [Uint16Array.of(bytesPerSample, bitsPerSample)],
    ["data", Uint32Array.of(data.byteLength), data],
  ];
  return new Blob(parts.flat(), { type: "audio/wav" });
}
