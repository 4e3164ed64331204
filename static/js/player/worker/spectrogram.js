const WINDOW_SECONDS = 0.016;
const DYNAMIC_RANGE_DB = 60;
/** Anything quieter stays blank, so that silence is not amplified into a picture of noise. */
const FLOOR_DB = -110;
/** Speech loses about 6 dB per octave. Pre-emphasis restores that, which brings out consonants. */
const PRE_EMPHASIS = 0.97;

/**
 * A spectrogram as black pixels whose opacity is the level, with low frequencies at the bottom. It reads one window
 * for each column, so the cost depends on the picture's size and not on the duration.
 *
 * @param {{sampleRate: number, read: (start: number, count: number) => Float32Array}} signal
 * @param {{first: number, end: number, width: number, height: number, maxFrequency: number}} view in samples and hertz
 */
export function spectrogram(signal, { first, end, width, height, maxFrequency }) {
  const length = Math.max(Math.round(WINDOW_SECONDS * signal.sampleRate), 4);
  const size = 2 ** Math.ceil(Math.log2(2 * length));
  const hann = Float32Array.from({ length }, (_, index) => Math.sin((Math.PI * index) / (length - 1)) ** 2);
  const [real, imaginary] = [new Float64Array(size), new Float64Array(size)];
  const levels = new Float32Array(width * height);
  let loudest = FLOOR_DB + DYNAMIC_RANGE_DB;
  for (let x = 0; x < width; x += 1) {
    const samples = signal.read(Math.round(first + ((x + 0.5) / width) * (end - first) - length / 2), length + 1);
    real.fill(0);
    imaginary.fill(0);
    for (let index = 0; index < length; index += 1) {
      real[index] = ((samples[index + 1] - PRE_EMPHASIS * samples[index]) * hann[index]) / length;
    }
    fourierTransform(real, imaginary);
    for (let y = 0; y < height; y += 1) {
      const bin = Math.round(((1 - (y + 0.5) / height) * maxFrequency * size) / signal.sampleRate);
      levels[y * width + x] = 10 * Math.log10(real[bin] ** 2 + imaginary[bin] ** 2);
      loudest = Math.max(loudest, levels[y * width + x]);
    }
  }
  const image = new ImageData(width, height);
  levels.forEach((level, pixel) => {
    image.data[4 * pixel + 3] = 255 * Math.max(1 + (level - loudest) / DYNAMIC_RANGE_DB, 0) ** 1.5;
  });
  return image;
}

/** The radix-2 fast Fourier transform, in place. */
function fourierTransform(real, imaginary) {
  const size = real.length;
  for (let index = 1, reversed = 0; index < size; index += 1) {
    let bit = size >> 1;
    for (; reversed & bit; bit >>= 1) reversed ^= bit;
    reversed ^= bit;
    if (index >= reversed) continue;
    [real[index], real[reversed]] = [real[reversed], real[index]];
    [imaginary[index], imaginary[reversed]] = [imaginary[reversed], imaginary[index]];
  }
  for (let half = 1; half < size; half *= 2) {
    for (let offset = 0; offset < half; offset += 1) {
      const cos = Math.cos((Math.PI * offset) / half);
      const sin = -Math.sin((Math.PI * offset) / half);
      for (let even = offset, odd = offset + half; odd < size; even += 2 * half, odd += 2 * half) {
        const turnedReal = real[odd] * cos - imaginary[odd] * sin;
        const turnedImaginary = real[odd] * sin + imaginary[odd] * cos;
        real[odd] = real[even] - turnedReal;
        imaginary[odd] = imaginary[even] - turnedImaginary;
        real[even] += turnedReal;
        imaginary[even] += turnedImaginary;
      }
    }
  }
}
