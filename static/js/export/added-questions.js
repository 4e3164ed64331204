// What an export has of the questions that were added after people had begun to answer.

import { element } from "../dom.js";
import { questionTitle } from "../fields/values.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";

/** @typedef {import("./state.js").State["tasks"]} Tasks */

/** @type {(project: any, tasks: Tasks) => any[]} those that are blank in some tasks, or that tasks still wait for */
export function addedQuestions({ form }, { open, contested }) {
  return form.questions.filter((/** @type {any} */ { earlier_tasks: earlier, retired }) =>
    !retired && (earlier === "blank" || (earlier === "ask" && open + contested > 0)));
}

/** @type {(project: any, tasks: Tasks) => boolean} whether open tasks may have answers, which the spreadsheet keeps */
export function isAskingAgain(project, tasks) {
  return addedQuestions(project, tasks).some((question) => question.earlier_tasks === "ask");
}

/** @type {(project: {id: number, form: import("../fields/values.js").Form}, question: any) => HTMLElement} */
export function addedNotice(project, question) {
  const values = { question: questionTitle(project.form, question) };
  if (question.earlier_tasks === "ask") return element("p", { class: "notice" }, t("download.asked-again", values));
  const href = `${pageURL(project, "settings")}#form.questions.${project.form.questions.indexOf(question)}.earlier_tasks`;
  // A comment cannot be asked on its own.
  const link = question.match !== "none" && element("a", { href }, t("download.ask-earlier"));
  return element("div", { class: "notice warn" }, element("p", {}, t("download.added-later", values)), link);
}
