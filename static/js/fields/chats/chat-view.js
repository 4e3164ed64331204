import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { excerpt } from "../../ui/said.js";
import { itemTitle, optionFields, plainLine, roleTitle, textOf } from "../values.js";
import { CallView, resultView } from "./call-view.js";
import { callsOf, callTitle, resultsOf } from "./calls.js";
import { fold } from "./fold.js";
import { outlineEntry } from "./outline.js";
import { foldedPrompt, isLongPrompt, notePrompt, wordCount } from "./system-prompt.js";

/**
 * @typedef {object} Builders how the task's other fields are built too
 * @property {(text: string) => HTMLElement | null} markdown
 * @property {(title: string, content: unknown, index: number) => HTMLElement} turn with a place for its questions
 */

/** The turns of one chat. A chat with tool calls is an agent's run, in which a call and its result share a line. */
export class ChatView {
  /** @type {HTMLElement[]} */
  parts = [];
  /** @type {CallView[]} */
  calls;
  /** @type {HTMLElement[]} for the outline, which only a run has */
  entries = [];
  #build;

  /**
   * @param {any[]} turns
   * @param {{form: import("../values.js").Form, field: import("../values.js").Field, task: number}} place the task's ID
   *   is 0 in a preview
   * @param {Builders} build
   */
  constructor(turns, { form, field, task }, build) {
    this.#build = build;
    const calls = callsOf(turns);
    const results = resultsOf(turns, calls);
    const resultAt = new Map(results.map((result) => [result?.turn, result]));
    const { asksAboutCalls, roles } = questionsAbout(form, field.name);
    const isRun = asksAboutCalls || calls.length > 0 || turns.some(({ role }) => role === "tool");
    const showsResults = roles.some((role) => !role || role === "tool");
    const prompt = turns.find(({ role }) => role === "system");
    const repeats = task && !field.list ? notePrompt(field.name, task, textOf(prompt)) : null;
    this.calls = calls.map((call, index) => {
      const result = results[index];
      return new CallView(call, result && textOf(turns[result.turn]), callTitle(index, calls.length));
    });
    let [speaker, next] = ["", 0];
    for (const [index, turn] of turns.entries()) {
      const result = resultAt.get(index);
      const first = next;
      while (calls[next]?.turn === index) next += 1;
      const views = this.calls.slice(first, next);
      if (result && !result.isLate && !showsResults && views.length === 0) continue;
      // A question names a turn by its number.
      const title = isRun && roles.length === 0 ? speakerOf(turn) : itemTitle(form, field.name, index, turn);
      const text = turn.role === "tool"
        ? resultView(turn, textOf(turn), Boolean(result))
        : this.#text(turn, turn === prompt ? repeats : null);
      const part = build.turn(title, [this.#reasoning(turn), text, views.map((view) => view.element)], index);
      part.dataset.role = turn.role;
      part.classList.toggle("continues", title === speaker);
      speaker = title;
      this.parts.push(part);
      if (isRun) this.entries.push(...turnEntry(turn, part), ...views.map((view) => view.entry));
    }
    if (isRun) this.parts = [element("div", { class: roles.length > 0 ? "run numbered" : "run" }, this.parts)];
  }

  /** @type {(turn: any, repeats: number | null) => HTMLElement | null} */
  #text(turn, repeats) {
    const text = textOf(turn);
    const body = this.#build.markdown(text);
    return turn.role === "system" && isLongPrompt(text) ? foldedPrompt(text, body, repeats) : body;
  }

  /** @param {{reasoning_content?: unknown}} turn */
  #reasoning({ reasoning_content: reasoning }) {
    const text = textOf(reasoning);
    if (text === "") return null;
    const body = this.#build.markdown(text);
    const title = element("span", { class: "fold-title" }, t("chat.reasoning"));
    return fold("reasoning", [title, element("span", { class: "muted" }, wordCount(text))], () => body);
  }
}

/**
 * Returns whether a question is about a chat's calls, and the role of the turns that each other question about single
 * turns refers to. A question about all turns has no role.
 *
 * @type {(form: import("../values.js").Form, name: string) => {asksAboutCalls: boolean, roles: (string | undefined)[]}}
 */
function questionsAbout({ questions }, name) {
  const picksTurns = (/** @type {any} */ question) =>
    optionFields(question).join() === name || (question.kind === "relations" && question.on === name);
  return {
    asksAboutCalls: questions.some(({ each, calls }) => each === name && calls),
    roles: questions.filter((question) => (question.each === name && !question.calls) || picksTurns(question))
      .map(({ role }) => role),
  };
}

/** @param {{role: string, name?: string}} turn */
function speakerOf({ role, name }) {
  // A result's line names its tool.
  return [role === "assistant" ? t("chat.agent") : roleTitle(role), role !== "tool" && name].filter(Boolean).join(" · ");
}

/** @type {(turn: any, part: HTMLElement) => HTMLElement[]} */
function turnEntry(turn, part) {
  const text = textOf(turn);
  if (text.trim() === "" || turn.role === "tool") return [];
  const title = turn.role === "system" ? t("chat.prompt.title") : excerpt(plainLine(text));
  return [outlineEntry(turn.role, element("bdi", {}, title), () => part.scrollIntoView({ block: "start" }))];
}
