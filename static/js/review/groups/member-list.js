import { answerText, shapeOf } from "../../answers/shapes.js";
import { answerGroups } from "../../answers/votes/answer-groups.js";
import { voteDots } from "../../answers/votes/vote-count.js";
import { actionButton, element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { numberedLink } from "../../tasks/task-numbers.js";
import { said } from "../../ui/said.js";
import { taskState } from "../../ui/status.js";
import { markAgainst } from "../differences.js";
import { countedAnswers, taskSummary } from "./task-summary.js";

/** A group's tasks, with their differences from the first one marked. Each is ticked until the reviewer leaves it out. */
export class MemberList {
  /** @type {Set<number>} the ids of the unticked tasks */
  leftOut = new Set();
  #list = element("ul", { class: "members", "aria-label": t("groups.members") });
  #more;
  element;
  #project;
  #handlers;
  #basis = "text";
  #reference = "";

  /**
   * @param {any} project
   * @param {{onChange: () => void, onListen: (task: any, isLoaded: boolean) => void, onMore: () => void}} handlers
   */
  constructor(project, handlers) {
    this.#project = project;
    this.#handlers = handlers;
    this.#more = actionButton("button small", t("common.more"), handlers.onMore);
    this.element = element("div", { class: "stack tight group-members" }, this.#list, this.#more);
  }

  /** Whether a task is left out that is not in the list. */
  get hasUnlisted() {
    return this.#listedLeftOut.length < this.leftOut.size;
  }

  /** Drops the left-out tasks that are no longer in the group. */
  forgetUnlisted() {
    this.leftOut = new Set(this.#listedLeftOut);
  }

  get #listedLeftOut() {
    return Array.from(this.#list.querySelectorAll("input"), ({ value }) => Number(value)).filter((id) => this.leftOut.has(id));
  }

  /** @type {(group: any, first: any, leftOut: number[]) => void} empties the list for a group */
  start(group, first, leftOut) {
    this.#basis = group.basis;
    this.#reference = first ? taskSummary(first, group.basis, this.#project) : "";
    this.leftOut = new Set(leftOut);
    this.#list.replaceChildren();
  }

  /** @type {(tasks: any[], options: {hasMore: boolean, isEditable: boolean}) => void} */
  append(tasks, { hasMore, isEditable }) {
    this.#list.append(...tasks.map((task) => this.#row(task, isEditable)));
    this.#more.hidden = !hasMore;
  }

  /** @param {boolean} isTicked for all that are listed */
  tickAll(isTicked) {
    const boxes = Array.from(this.#list.querySelectorAll("input"), (box) => Object.assign(box, { checked: isTicked }));
    this.leftOut = new Set(isTicked ? [] : boxes.map(({ value }) => Number(value)));
    this.#handlers.onChange();
  }

  /** @type {(task: any, isEditable: boolean) => HTMLElement} */
  #row(task, isEditable) {
    const change = () => {
      if (!this.leftOut.delete(task.id)) this.leftOut.add(task.id);
      this.#handlers.onChange();
    };
    const box = { type: "checkbox", value: task.id, checked: !this.leftOut.has(task.id), disabled: !isEditable, on: { change } };
    const text = markAgainst(taskSummary(task, this.#basis, this.#project), this.#reference, { isExact: true });
    const facts = [this.#listenButton(task), task.state !== "open" && taskState(task.state), numberedLink(this.#project, task)];
    return element(
      "li",
      { class: "member" },
      element("label", {}, element("input", box), said(text)),
      element("div", { class: "row facts caption" }, facts),
      task.annotations.length > 0 && this.#answers(task),
    );
  }

  /** @param {any} task labels fit on a line, but transcripts and forms would bury the tasks, so they are folded */
  #answers(task) {
    const groups = countedAnswers(task);
    const { isTyped, hasQuestions } = shapeOf(this.#project);
    if (isTyped || hasQuestions) {
      const summary = t("review.answer-count", { count: task.annotations.length, different: groups.length });
      const details = element("details", { class: "answers" }, element("summary", { class: "caption" }, summary));
      const list = () => details.append(answerGroups(this.#project, task, { describe: answerText }));
      details.addEventListener("toggle", list, { once: true });
      return details;
    }
    const labels = groups.map(({ answer, annotations }) =>
      element("span", {}, element("bdi", {}, answerText(this.#project, answer, task.chunk)), " ", voteDots(annotations.length)),
    );
    return element("p", { class: "row answers caption" }, labels);
  }

  /** @param {any} task */
  #listenButton(task) {
    if (task.chunk.text !== null) return null;
    const button = actionButton("button small", t("groups.listen"), () => {
      const row = button.closest("li");
      const isLoaded = row.ariaCurrent === "true";
      for (const other of this.#list.children) other.ariaCurrent = other === row ? "true" : null;
      this.#handlers.onListen(task, isLoaded);
    });
    return button;
  }
}
