import { answerText, shapeOf } from "../answers/shapes.js";
import { actionButton, byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { Player } from "../player/player.js";
import { answerGroups } from "../review/answer-groups.js";
import { voteCount } from "../review/vote-count.js";
import { markAgainst } from "../review/differences.js";
import { playable } from "../review/task-facts.js";
import { numberedLink } from "../tasks/task-numbers.js";
import { said } from "../ui/said.js";
import { taskState } from "../ui/status.js";
import { countedAnswers, taskSummary } from "./task-summary.js";

/** A group's tasks, each with a checkbox and with its differences from the first one marked. */
export class MemberList {
  #page;
  #player;
  #group = null;
  #reference = "";

  constructor(page) {
    const { api } = page;
    this.#page = page;
    const containers = { tape: byId("tape"), controls: byId("controls") };
    this.#player = new Player(api, containers, { compact: true, autoplay: true });
    byId("members").addEventListener("change", () => this.#showSelection());
  }

  /** The ids of the selected tasks. */
  get selected() {
    return [...byId("members").querySelectorAll("input:checked")].map(({ value }) => Number(value));
  }

  show(group, tasks) {
    this.#group = group;
    this.#reference = tasks.length === 0 ? "" : taskSummary(tasks[0], group.basis, this.#page.project);
    this.stopPlaying();
    byId("members").replaceChildren();
    this.append(tasks);
  }

  append(tasks) {
    byId("members").append(...tasks.map((task) => this.#row(task)));
    this.#showSelection();
  }

  selectAll(isSelected) {
    for (const box of byId("members").querySelectorAll("input")) box.checked = isSelected;
    this.#showSelection();
  }

  stopPlaying() {
    this.#player.unload();
    byId("player").hidden = true;
  }

  #showSelection() {
    const count = this.selected.length;
    const isAll = count === this.#group.tasks;
    byId("select-all").checked = isAll;
    byId("select-all").indeterminate = count > 0 && !isAll;
    const text = t(isAll ? "groups.all-selected" : "groups.selected", { count });
    byId("selected-count").textContent = count === 0 ? "" : text;
    // Removing and splitting must leave at least one task in the group.
    for (const id of ["remove", "split"]) byId(id).disabled = count === 0 || isAll;
  }

  #row(task) {
    const summary = taskSummary(task, this.#group.basis, this.#page.project);
    const isEditable = ["proposed", "confirmed"].includes(this.#group.state);
    const facts = [this.#playButton(task), numberedLink(this.#page.project, task), taskState(task.state)];
    return element(
      "li",
      { class: "member" },
      element(
        "label",
        {},
        element("input", { type: "checkbox", value: task.id, disabled: !isEditable }),
        said(markAgainst(summary, this.#reference, { isExact: true })),
      ),
      element("div", { class: "row facts" }, facts),
      task.annotations.length > 0 && this.#answers(task),
    );
  }

  /** Labels fit on a line. Transcripts and forms would bury the tasks, so they are folded. */
  #answers(task) {
    const groups = countedAnswers(task);
    const { isTyped, hasQuestions } = shapeOf(this.#page.project);
    if (isTyped || hasQuestions) {
      const summary = t("review.answer-count", { count: task.annotations.length, different: groups.length });
      const details = element("details", { class: "answers" }, element("summary", { class: "muted" }, summary));
      const list = () => details.append(answerGroups(this.#page.project, task, { describe: answerText }));
      details.addEventListener("toggle", list, { once: true });
      return details;
    }
    const labels = groups.map(({ answer, annotations }) =>
      element("span", {}, voteCount(annotations.length), " ", said(answerText(this.#page.project, answer, task.chunk))),
    );
    return element("p", { class: "row answers muted" }, labels);
  }

  #playButton(task) {
    if (task.chunk.text !== null) return null;
    const click = ({ currentTarget }) => {
      const row = currentTarget.closest("li");
      if (row.ariaCurrent === "true") return this.#player.toggle();
      for (const other of byId("members").children) other.ariaCurrent = other === row ? "true" : null;
      byId("player").hidden = false;
      return this.#player.load(playable(this.#page.api, task));
    };
    return actionButton("button small", t("groups.listen"), click);
  }
}
