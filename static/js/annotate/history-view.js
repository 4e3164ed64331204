import { answerText } from "../answers/shapes.js";
import { actionButton, byId, element, renderIfChanged } from "../dom.js";
import { gistOf } from "../fields/values.js";
import { t } from "../i18n/messages.js";
import { keyHint } from "../keys/keys.js";
import { noticeBox } from "../ui/notice.js";
import { excerpt, said, saidInOneLine } from "../ui/said.js";
import { verdict } from "../ui/status.js";
import { showToast } from "../ui/toast.js";

const MAX_ANSWER_LENGTH = 270;

/** Shows the user's recent answers in their panel, their number in the bar, and experts' remarks under the task. */
export class HistoryView {
  #project;
  #history;
  #onOpen;
  #keyHint = keyHint("history");

  /** @param {(own: OwnAnswer) => void} onOpen */
  constructor(project, history, onOpen) {
    this.#project = project;
    this.#history = history;
    this.#onOpen = onOpen;
  }

  /**
   * @param {OwnAnswer | null} opened the answer that is on the desk
   * @param {boolean} canUndo
   */
  render(opened, canUndo) {
    const { answers, remarks, count, isLoaded } = this.#history;
    byId("counter").textContent = isLoaded ? t("desk.today", { count }) : "";
    byId("counter").hidden = !isLoaded;
    byId("undo").hidden = !canUndo;
    const rows = answers.map((own) => [own.assignment, own.answer, own.counted, own.changeable]);
    const openedIndex = answers.findIndex((own) => isSameAnswer(own, opened));
    renderIfChanged(byId("own-answers"), [rows, openedIndex], () =>
      answers.map((own, index) => this.#row(own, index - openedIndex)),
    );
    renderIfChanged(byId("remarks"), remarks, () => remarks.map((remark) => this.#remark(remark)));
  }

  /** @param {number} distance how many rows below the opened answer this is; the key opens the next one */
  #row(own, distance) {
    const [isOpened, isNext] = [distance === 0, distance === 1];
    const { chunk, language } = own.task;
    const gist = gistOf(this.#project.form, chunk);
    const text = gist ? saidInOneLine(excerpt(gist), { language }) : null;
    const content = element(
      "span",
      { class: "stack" },
      text && element("span", { class: "dense muted own-task" }, text),
      said(excerpt(answerText(this.#project, own.answer, chunk, own.task), MAX_ANSWER_LENGTH), { language }),
      !own.counted && verdict("warn", t("desk.history.not-counted")),
    );
    const properties = { type: "button", "aria-current": isOpened && "true", on: { click: () => this.#onOpen(own) } };
    return element("li", {}, element("button", properties, content, isNext && this.#keyHint));
  }

  #remark(remark) {
    const { task, answer } = remark;
    const open = () => this.#onOpen({ assignment: null, task, answer, counted: true, changeable: false });
    const dismiss = () => this.#history.dismissRemark(remark).catch((error) => showToast(error.message));
    const title = t("desk.remark.title", { answer: excerpt(answerText(this.#project, answer, task.chunk, task)) });
    return noticeBox("warn", "status", [element("p", {}, title), quoted(remark.remark)], [
      actionButton("button small", t("desk.remark.open"), open),
      actionButton("button small", t("desk.dismiss"), dismiss),
    ]);
  }
}

/** Whether two entries are the same answer. The history's objects are replaced whenever it is refreshed. */
export function isSameAnswer(a, b) {
  return a.assignment === b?.assignment && a.counted === b.counted && a.answer === b.answer;
}

/** A paragraph of somebody's text with its line breaks. */
export function quoted(text) {
  return element("p", { class: "said quoted", dir: "auto" }, text);
}
