"""Reads an answer off the task screen as a person would, from what is visible, and gives it in the form of the API."""

import re

# Segments are drawn on canvases, so this notes where their frames are drawn. Each drawing begins with `scale`.
WATCH_CANVASES = """{
  const canvas = CanvasRenderingContext2D.prototype;
  const { scale, strokeRect } = canvas;
  canvas.scale = function (...factors) {
    this.canvas.frames = [];
    scale.apply(this, factors);
  };
  canvas.strokeRect = function (x, y, width, height) {
    this.canvas.frames.push([x - this.lineWidth / 2, x + width + this.lineWidth / 2]);
    strokeRect.call(this, x, y, width, height);
  };
}"""

LOOK = """async () => {
  await new Promise(requestAnimationFrame);
  const screen = document.querySelector("#answer-form");
  const visible = (root, selector) => [...root.querySelectorAll(selector)].filter((each) => each.checkVisibility());
  const textOf = (root, selector) => visible(root, selector)[0]?.innerText ?? "";
  const lettersAbove = (text, line) => {
    const { left, right } = line.getBoundingClientRect();
    const [walker, range, found] = [document.createTreeWalker(text, NodeFilter.SHOW_TEXT), new Range(), []];
    for (let node, offset = 0; (node = walker.nextNode()); offset += node.length) {
      for (let index = 0; index < node.length; index += 1) {
        range.setStart(node, index);
        range.setEnd(node, index + 1);
        const box = range.getBoundingClientRect();
        if (left < box.x + box.width / 2 && box.x + box.width / 2 < right) found.push(offset + index);
      }
    }
    return { start: found[0], end: found.at(-1) + 1 };
  };
  const look = (root) => ({
    question: root.dataset.question ?? "q",
    about: textOf(root.closest(".task-item") ?? root, ".field-title, .slot-side"),
    options: visible(root, ".question label:has(> input)").map((row) => (
      { text: textOf(row, "bdi"), key: row.querySelector("kbd")?.textContent, isChecked: row.control.checked })),
    chips: visible(root, ".chip").map((chip) => chip.innerText),
    text: visible(root, "textarea")[0]?.value,
    ranks: visible(root, ".ranking > li").map((row) => [textOf(row, ".rank-place"), textOf(row, ".rank-option bdi")]),
    spans: visible(root, ".span-line:not(.outvoted)").map((line, index) => ({
      ...lettersAbove(root.querySelector(".marked-text"), line),
      label: textOf(visible(root, ".span-name:not(.outvoted)")[index], "bdi"),
    })),
    segments: visible(root, "canvas[data-track]").flatMap((lane) => (lane.frames ?? []).map(
      (frame) => [textOf(lane.parentElement, "bdi"), ...frame.map((x) => x / lane.clientWidth)])),
  });
  const slots = visible(screen, ".form-slot");
  return {
    parts: (slots.length > 0 ? slots : visible(screen, ".answer-input")).map(look),
    texts: Object.fromEntries([...screen.querySelectorAll(".task-item, .task-field, .pair > *")].map(
      (each) => [textOf(each, ".field-title"), each.querySelector(".said")?.textContent])),
    grades: visible(screen, ".call-grade").map((grade) => grade.innerText),
    note: visible(screen, "#note, .comment textarea")[0]?.value ?? "",
  };
}"""


class Sight:
    """What the task screen shows at one moment."""

    def __init__(self, page):
        seen = page.evaluate(LOOK)
        self.parts, self.texts, self.note = seen["parts"], seen["texts"], seen["note"]
        self.grades = seen["grades"]

    def press(self, digit: str) -> None:
        """Chooses the option that shows this digit, as on a screen where that also submits."""
        for option in self.parts[0]["options"]:
            option["isChecked"] = digit in (option["key"], option["text"])

    def answer(self, question: dict, chunk: dict):
        """The answer to a question about this chunk. It is None, or empty, if there is none."""
        # The dock shows one call at a time, and each call's line shows its answer.
        if question.get("calls"):
            return [grade if grade in question["labels"] else None for grade in self.grades]
        parts = [part for part in self.parts if part["question"] == question["name"]]
        values = chunk.get("fields") or chunk
        # Relations are asked for once there are spans to relate.
        if not parts:
            return []
        if not question.get("each"):
            return self._value(parts[0], question, values, chunk)
        answers = {self.texts[part["about"].rstrip(": ")]: self._value(part, question, values, chunk) for part in parts}
        return [answers[item] for item in values[question["each"]]]

    def _value(self, part: dict, question: dict, values: dict, chunk: dict):
        chosen = [option["text"] for option in part["options"] if option["isChecked"]]
        match question["kind"]:
            case "text" | "transcription":
                return part["text"]
            case "span":
                return sorted((span["start"], span["end"], span["label"]) for span in part["spans"])
            case "segments":
                length = chunk["duration"]
                return sorted([track, start * length, end * length] for track, start, end in part["segments"])
            case "relations":
                return sorted(re.fullmatch(r"(.+) → (.+) \((.+)\)", chip).groups() for chip in part["chips"])
            case "ranking":
                tiers = {}
                for place, title in part["ranks"]:
                    tiers.setdefault(place, []).append(values[question["options"]].index(self.texts[title]))
                return [sorted(tier) for tier in tiers.values()] if chosen else None
            case "multilabel":
                return sorted(self._choice(text, question, values) for text in chosen if not text.startswith("None"))
        shown = part["chips"] if question.get("match") == "path" else chosen
        return self._choice(shown[0], question, values) if shown else None

    def _choice(self, text: str, question: dict, values: dict):
        if question["kind"] == "rating":
            return int(text)
        if question["kind"] == "pairwise":
            if text.startswith("Neither"):
                return "tie"
            [title] = [title for title in self.texts if title == text or title.endswith(f" {text.split()[0]}")]
            return next(side for side in "ab" if values[side] == self.texts[title])
        if question.get("options"):
            return next(position for position, item in enumerate(values[question["options"]]) if item in text)
        return text
