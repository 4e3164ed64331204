import { metadataText } from "../answers/metadata.js";
import { answerText } from "../answers/shapes.js";
import { badge, element } from "../dom.js";
import { formatSeconds } from "../i18n/format.js";
import { contestedWords } from "./contested-words.js";
import { differingWords } from "../versions/word-difference.js";

/** What the annotator did with the model's suggestion. */
const SUGGESTION = { kept: " · as suggested", changed: " · changed the suggestion" };

/** A card with a task's content, its label and all of its answers. */
export function taskCard(task, project) {
  const { chunk, consensus, annotations } = task;
  const metadata = metadataText(chunk);
  return element(
    "article",
    { class: "card task", "aria-label": `Task ${task.id}` },
    element(
      "div",
      { class: "row apart" },
      element("p", { class: "small muted" }, describeTask(task)),
      badge(task.state),
    ),
    chunk.text === null
      ? element("audio", { controls: true, preload: "none", src: `/api/v1/tasks/${task.id}/audio` })
      : chunk.text !== "" && element("p", { class: "passage prose", dir: "auto" }, chunk.text),
    chunk.a !== null && [["A", chunk.a], ["B", chunk.b]].map(([name, text]) =>
      element("p", { class: "passage prose", dir: "auto" }, element("strong", {}, `${name} `), text),
    ),
    metadata !== "" && element("p", { class: "small muted metadata", dir: "auto" }, metadata),
    consensus && element("p", { class: "label", dir: "auto" }, answerText(project, consensus.label, chunk)),
    !consensus && task.words?.length > 0 && contestedWords(task.words),
    element("p", { class: "small muted" }, task.reason),
    annotations.length > 0 &&
      element(
        "ul",
        { class: "votes", "aria-label": "Answers" },
        annotations.map((annotation) =>
          element(
            "li",
            {},
            element(
              "p",
              { class: "who" },
              annotation.annotator,
              SUGGESTION[annotation.suggestion],
              annotation.set_aside && " · set aside",
            ),
            element("p", { dir: "auto" }, highlightedAnswer(annotation.answer, task, project)),
          ),
        ),
      ),
  );
}

function describeTask({ id, chunk }) {
  const span = chunk.start === null ? "" : `, ${formatSeconds(chunk.start)} to ${formatSeconds(chunk.end)}`;
  const cut = chunk.cut === "forced" ? ", cut without a pause" : "";
  return `Task ${id} · ${chunk.filename}, chunk ${chunk.ordinal + 1}${span}${cut}`;
}

/** The answer for display. In a text answer, words that differ from the label are highlighted. */
function highlightedAnswer(answer, { consensus, chunk }, project) {
  if (!consensus || project.answer_shape !== "text") return [answerText(project, answer, chunk)];
  return differingWords(answer, consensus.label).map(({ text, differs }) =>
    differs ? element("mark", {}, text) : text,
  );
}
