import { actionButton, element } from "../dom.js";
import { formatSeconds } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { colorClass } from "./lane.js";

/** @typedef {import("./segments.js").Segment} Segment */

/** Of more segments, those around the selected one are listed. */
const MAX_LINES = 80;

/** The segments in time order, with their words. Clicking a line selects its segment. */
export class TranscriptList {
  element = element("ol", { class: "transcript-list", tabindex: 0, "aria-label": t("segments.transcript") });
  #editor;
  /** @type {WeakMap<Segment, HTMLElement>} an edit replaces only its own segment, so the other lines stay */
  #lines = new WeakMap();

  /** @param {import("./segment-answer.js").SegmentAnswer} editor */
  constructor(editor) {
    this.#editor = editor;
  }

  draw() {
    const { segments, selected } = this.#editor.timeline;
    const index = selected ? segments.indexOf(selected) : 0;
    const first = Math.max(Math.min(index - MAX_LINES / 2, segments.length - MAX_LINES), 0);
    const shown = segments.slice(first, first + MAX_LINES);
    const lines = new Set(shown.map((segment) => this.#lines.get(segment) ?? this.#line(segment)));
    for (const old of Array.from(this.element.children)) if (!lines.has(old)) old.remove();
    let next = this.element.firstChild;
    for (const line of lines) {
      if (line === next) next = next.nextSibling;
      else this.element.insertBefore(line, next);
    }
    const [before, now] = [this.element.querySelector("[aria-current]"), selected && this.#lines.get(selected)];
    if (before === now) return;
    before?.removeAttribute("aria-current");
    if (!now) return;
    now.setAttribute("aria-current", "true");
    this.element.scrollTop = now.offsetTop - this.element.clientHeight / 2;
  }

  /** @param {Segment} segment */
  #line(segment) {
    const { timeline, axis } = this.#editor;
    const click = () => {
      timeline.select(segment);
      axis.visit(segment);
      this.#editor.focusWords();
    };
    const line = element("li", { class: colorClass(timeline.tracks.indexOf(segment.track)) }, actionButton(null, [
      element("span", { class: "number muted" }, formatSeconds(segment.start / 1000)),
      element("bdi", {}, segment.track),
      said(segment.answers[timeline.writtenQuestion] ?? ""),
    ], click, { tabindex: -1 }));
    this.#lines.set(segment, line);
    return line;
  }
}
