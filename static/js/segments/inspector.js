import { element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";

/** The selected segment's track and times, to read and to type. Without segments, it can say that there are none. */
export class Inspector {
  element;
  #timeline;
  #track = element("select", { class: "input" });
  #none = element("input", { type: "checkbox", value: "" });
  #times;

  /** @param {import("./timeline.js").Timeline} timeline */
  constructor(timeline) {
    this.#timeline = timeline;
    this.#times = { start: this.#time("start"), end: this.#time("end") };
    this.#track.addEventListener("change", () => timeline.chooseTrack(this.#track.value));
    this.#none.addEventListener("change", () => timeline.replaceAll(this.#none.checked ? [] : null));
    this.element = element(
      "div",
      { class: "row segment-inspector dense" },
      element("label", {}, t(timeline.hasSpeakers ? "segments.speaker" : "segments.label"), this.#track),
      element("label", {}, t("segments.start"), this.#times.start),
      element("label", {}, t("segments.end"), this.#times.end),
      element("label", { class: "check" }, this.#none, t("segments.none"), element("kbd", { "aria-hidden": "true" }, 0)),
    );
  }

  show() {
    const { selected, segments, tracks, track, labels, hasSpeakers, isAnswered } = this.#timeline;
    const names = hasSpeakers ? tracks : [...new Set([...labels, ...tracks])];
    renderIfChanged(this.#track, names, () => names.map((name) => new Option(name, name)));
    this.#track.value = track;
    for (const edge of /** @type {const} */ (["start", "end"])) {
      Object.assign(this.#times[edge], { disabled: !selected, value: selected ? (selected[edge] / 1000).toFixed(3) : "" });
    }
    this.#none.checked = isAnswered && segments.length === 0;
    this.#none.parentElement.hidden = segments.length > 0;
  }

  /** @param {"start" | "end"} edge */
  #time(edge) {
    const input = element("input", { class: "input number", type: "number", min: 0, step: 0.001, dir: "ltr" });
    input.addEventListener("change", () => this.#timeline.change({ [edge]: Math.round(1000 * input.valueAsNumber) }));
    return input;
  }
}
