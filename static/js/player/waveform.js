import { t } from "../i18n/messages.js";

const MAX_FREQUENCY = 8000;
const FREQUENCY_TICK = 2000;
/** The share of the height that the waveform keeps above a spectrogram. */
const WAVE_SHARE = 0.3;

/**
 * Draws a span of a track on a canvas: the waveform, the playhead and optionally a spectrogram.
 *
 * The peaks are drawn at once. Finer detail and the spectrogram follow when the worker has computed them.
 */
export class Waveform {
  #canvas;
  #track = null;
  #view = { from: 0, to: 0 };
  #marks = {};
  #showsSpectrogram = false;
  #layers = null;
  #isRefining = false;

  constructor(canvas) {
    this.#canvas = canvas;
    new ResizeObserver(() => this.#redraw()).observe(canvas);
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#redraw());
  }

  /**
   * @param {import("./track.js").Track | null} track
   * @param {{from: number, to: number}} view in seconds
   */
  show(track, view) {
    this.#track = track;
    this.#view = view;
    this.#redraw();
  }

  set showsSpectrogram(isOn) {
    this.#showsSpectrogram = isOn;
    this.#redraw();
  }

  /**
   * Changes what is drawn over the waveform. Each mark is in seconds, or null.
   *
   * @param {object} marks `playhead`; `tintedUntil`, up to which the waveform has the accent colour; `cut`; `region` as
   *   `[start, end]`; `extent`, the `[start, end]` that a zoomed view is part of; and the `places` to check
   */
  mark(marks) {
    if (Object.entries(marks).every(([name, value]) => this.#marks[name] === value)) return;
    Object.assign(this.#marks, marks);
    this.#paint();
  }

  /** The time under a pointer. */
  timeAt({ clientX }) {
    const box = this.#canvas.getBoundingClientRect();
    const { from, to } = this.#view;
    return from + Math.min(Math.max((clientX - box.left) / box.width, 0), 1) * (to - from);
  }

  /** Renders layers at device resolution, so that a moving playhead only has to copy them. */
  #redraw() {
    const canvas = this.#canvas;
    const scale = window.devicePixelRatio || 1;
    const [width, height] = [canvas.clientWidth, canvas.clientHeight].map((length) => Math.round(length * scale));
    this.#layers = null;
    if (width === 0 || height === 0) return;
    Object.assign(canvas, { width, height });
    const resolution = this.#track?.resolution;
    Object.assign(canvas.dataset, { drawn: Boolean(resolution), detail: "peaks", spectrogram: false });
    if (!resolution) return;
    const waveHeight = Math.ceil(height * (this.#showsSpectrogram ? WAVE_SHARE : 1));
    this.#layers = { scale, waveHeight, colors: resolveColors(canvas), spectrogram: null };
    const step = Math.round((window.innerWidth < 640 ? 3 : 4) * scale);
    this.#drawBars(this.#track.outline(this.#view.from, this.#view.to, Math.ceil(width / step)), 2 * scale);
    this.#paint();
    this.#refine();
  }

  #drawBars(envelope, barWidth) {
    const { scale, waveHeight, colors } = this.#layers;
    const middle = waveHeight / 2;
    const gain = (middle * 0.85) / this.#track.fullScale;
    const step = this.#canvas.width / (envelope.length / 2);
    const bars = new Path2D();
    for (let column = 0; column < envelope.length / 2; column += 1) {
      const top = Math.min(middle - envelope[2 * column + 1] * gain, middle - scale);
      const bottom = Math.max(middle - envelope[2 * column] * gain, middle + scale);
      bars.rect(Math.round(column * step), top, barWidth, bottom - top);
    }
    [this.#layers.plain, this.#layers.tinted] = [colors.wave, colors.accent].map((color) => {
      const layer = new OffscreenCanvas(this.#canvas.width, waveHeight).getContext("2d");
      layer.fillStyle = color;
      layer.fill(bars);
      return layer.canvas;
    });
  }

  /** Runs one request at a time, so that zooming and scrolling do not queue work for views that are gone. */
  async #refine() {
    if (this.#isRefining) return;
    this.#isRefining = true;
    const layers = this.#layers;
    // Without the samples, the peaks stay on the canvas. The player reports audio that does not load.
    await Promise.allSettled([this.#addDetail(layers), this.#addSpectrogram(layers)]);
    this.#isRefining = false;
    if (this.#layers && this.#layers !== layers) this.#refine();
  }

  async #addDetail(layers) {
    if (!this.#marks.extent) return;
    const { from, to } = this.#view;
    const { width, clientWidth, dataset } = this.#canvas;
    if ((to - from) * this.#track.resolution.perSecond >= clientWidth / 2) return;
    const envelope = await this.#track.envelope(from, to, width);
    if (this.#layers !== layers) return;
    this.#drawBars(envelope, 1);
    dataset.detail = "samples";
    this.#paint();
  }

  async #addSpectrogram(layers) {
    if (!this.#showsSpectrogram) return;
    const { clientWidth: width, clientHeight, dataset } = this.#canvas;
    const height = Math.ceil(clientHeight * (1 - WAVE_SHARE));
    const maxFrequency = Math.min(MAX_FREQUENCY, this.#track.resolution.sampleRate / 2);
    const image = await this.#track.spectrogram(this.#view.from, this.#view.to, { width, height, maxFrequency });
    if (this.#layers !== layers) return;
    const { fontFamily } = getComputedStyle(this.#canvas);
    layers.spectrogram = spectrogramLayer(image, maxFrequency, layers.colors, fontFamily);
    dataset.spectrogram = true;
    this.#paint();
  }

  #paint() {
    if (!this.#layers) return;
    const { width, height } = this.#canvas;
    const { plain, tinted, spectrogram, waveHeight, colors, scale } = this.#layers;
    const { playhead = null, tintedUntil = null, cut = null, region, extent, places = [] } = this.#marks;
    const { from, to } = this.#view;
    const context = this.#canvas.getContext("2d");
    const x = (seconds) => Math.round(((seconds - from) / (to - from)) * width);
    const fill = (color, ...rectangle) => {
      context.fillStyle = color;
      context.fillRect(...rectangle);
    };
    const line = (color, seconds, thickness) => {
      if (seconds === null || seconds < from || seconds > to) return;
      fill(color, Math.min(Math.max(x(seconds) - thickness / 2, 0), width - thickness), 0, thickness, height);
    };
    context.clearRect(0, 0, width, height);
    for (const { start, end } of places) {
      fill(colors.place, x(start), 0, x(end) - x(start), height);
      fill(colors.warn, x(start), 0, x(end) - x(start), 4 * scale);
    }
    if (region) fill(colors.region, x(region[0]), 0, x(region[1]) - x(region[0]), height);
    for (const edge of region ?? []) line(colors.accent, edge, scale);
    context.drawImage(plain, 0, 0);
    const tintedWidth = tintedUntil === null ? 0 : Math.min(x(tintedUntil), width);
    if (tintedWidth > 0) context.drawImage(tinted, 0, 0, tintedWidth, waveHeight, 0, 0, tintedWidth, waveHeight);
    if (spectrogram) context.drawImage(spectrogram, 0, waveHeight, width, height - waveHeight);
    line(colors.accent, cut, 4 * scale);
    line(colors.ink, playhead, 2 * scale);
    if (!extent) return;
    const perSecond = width / (extent[1] - extent[0]);
    const thumbWidth = Math.max((to - from) * perSecond, 8 * scale);
    const thumbStart = Math.min((from - extent[0]) * perSecond, width - thumbWidth);
    fill(colors.wave, thumbStart, height - 4 * scale, thumbWidth, height);
  }
}

/** The tokens use `light-dark()`, which a canvas does not understand. A computed `color` has it resolved. */
function resolveColors(canvas) {
  const resolve = (token) => {
    canvas.style.color = `var(${token})`;
    return getComputedStyle(canvas).color;
  };
  const tokens = {
    wave: "--wave", accent: "--accent", region: "--accent-soft", page: "--page", ink: "--ink", warn: "--warn",
    place: "--warn-soft",
  };
  return Object.fromEntries(Object.entries(tokens).map(([name, token]) => [name, resolve(token)]));
}

/** Colours the levels and labels the frequencies. */
function spectrogramLayer(image, maxFrequency, colors, fontFamily) {
  const layer = new OffscreenCanvas(image.width, image.height).getContext("2d");
  layer.putImageData(image, 0, 0);
  Object.assign(layer, { globalCompositeOperation: "source-in", fillStyle: colors.ink });
  layer.fillRect(0, 0, image.width, image.height);
  Object.assign(layer, { globalCompositeOperation: "source-over", strokeStyle: colors.page, lineWidth: 3 });
  Object.assign(layer, { font: `11px ${fontFamily}`, textBaseline: "middle", textAlign: "left" });
  for (let frequency = FREQUENCY_TICK; frequency < maxFrequency; frequency += FREQUENCY_TICK) {
    const label = t("player.kilohertz", { value: frequency / 1000 });
    const y = (1 - frequency / maxFrequency) * image.height;
    layer.strokeText(label, 4, y);
    layer.fillText(label, 4, y);
  }
  return layer.canvas;
}
