import { answerText } from "../answers/shapes.js";
import { actionButton, element } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";

/**
 * An element that loads a task's late, corrected, withdrawn and returned answers.
 *
 * @param {object} task an item of `GET /projects/:project/tasks`
 * @param {{showsEmpty?: boolean}} [options] without `showsEmpty`, the element stays hidden if there are none
 */
export function uncountedAnswers(api, project, task, { showsEmpty = false } = {}) {
  const container = element("div", { class: "stack tight", hidden: true });
  const show = (...content) => {
    container.replaceChildren(element("h3", {}, t("record.title")), ...content);
    container.hidden = false;
  };
  const row = ({ answer, sentence, remark, at }) =>
    element(
      "li",
      { class: "whole-answer" },
      said(answerText(project, answer, task.chunk), { language: task.language, tag: "p" }),
      element("p", { class: "note muted" }, sentence, " · ", element("time", { datetime: at }, formatDateTime(at))),
      remark && element("p", { class: "note prose", dir: "auto" }, remark),
    );
  api.get(`/tasks/${task.id}/uncounted-answers`).then(
    (record) => {
      const entries = entriesOf(record);
      if (entries.length > 0) show(element("ol", { class: "stack" }, entries.map(row)));
      else if (showsEmpty) show(element("p", { class: "muted" }, t("record.none")));
    },
    (error) => show(element("p", { class: "error" }, error.message)),
  );
  return container;
}

/** Like `uncountedAnswers`, behind a button and a warning, because who sees them can no longer answer the task. */
export function uncountedAnswersOnRequest(api, project, task) {
  const show = () => {
    container.replaceChildren(uncountedAnswers(api, project, task, { showsEmpty: true }));
    container.focus();
  };
  const button = actionButton("button small", t("record.show"), show);
  const container = element(
    "div",
    { class: "stack tight", tabindex: -1 },
    element("p", {}, button),
    project.permissions.includes("label") && element("p", { class: "note muted" }, t("record.warning")),
  );
  return container;
}

/** Newest first. A returned answer is listed once, with its remark. */
function entriesOf({ answers, returns }) {
  const uncounted = answers
    .filter(({ reason }) => reason !== "returned")
    .map(({ answer, annotator: name, reason, recorded_at: at }) => ({
      answer,
      at,
      sentence: t(`record.${reason}`, { name }),
    }));
  const returned = returns.map(({ answer, annotator: name, reviewer, remark, reopened, created_at: at }) => ({
    answer,
    at,
    remark,
    sentence: reopened ? t("record.returned", { name, reviewer }) : t("record.remarked", { name, reviewer }),
  }));
  return [...uncounted, ...returned].sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
}
