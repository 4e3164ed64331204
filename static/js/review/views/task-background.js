// What a reviewer may want to know around a task. Each function gives nothing if there is nothing to say.

import { metadataText } from "../../answers/metadata.js";
import { answerText, shapeOf } from "../../answers/shapes.js";
import { element } from "../../dom.js";
import { formatSeconds } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { said } from "../../ui/said.js";
import { describeDecision, recordEntry } from "../history-entry.js";

/** @type {(task: any) => HTMLElement} the task's file, its place in a recording, and its other columns */
export function sourceLine({ chunk }) {
  const facts = [chunk.filename, chunk.start !== null && formatSeconds(chunk.start), metadataText(chunk)].filter(Boolean);
  const parts = facts.map((fact, index) => [index > 0 && " · ", element("bdi", {}, fact)]);
  return element("p", { class: "caption", id: "metadata" }, parts);
}

/** @type {(project: any, entry: {label_before?: string, label_after?: string}) => HTMLElement | null} */
export function neighbourLabels(project, { label_before: before, label_after: after }) {
  const { hasQuestions, isTranscript } = shapeOf(project);
  if (hasQuestions || !(before || after)) return null;
  /** @type {(label: string | undefined, name: string) => unknown} */
  const row = (label, name) =>
    Boolean(label) && [element("dt", {}, name), said(answerText(project, label, {}, { swapped: false }), { tag: "dd" })];
  return element(
    "dl",
    { class: "neighbour-labels" },
    row(before, isTranscript ? t("adjudicate.said-before") : t("adjudicate.label-before")),
    row(after, isTranscript ? t("adjudicate.said-after") : t("adjudicate.label-after")),
  );
}

/** @type {(project: any, task: any, decisions: any[]) => HTMLElement | null} latest first */
export function earlierDecisions(project, task, decisions) {
  if (decisions.length === 0) return null;
  const entries = decisions.map((decision) => recordEntry(project, describeDecision(project, decision, { ...task, swapped: false }), decision));
  return element("ol", { class: "decisions", "aria-label": t("review.history.title") }, entries.reverse());
}
