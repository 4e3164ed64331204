import { element, renderIfChanged } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { copyButton } from "../../ui/copy-button.js";
import { argumentSummary, resultSummary, sizeOf } from "./call-summary.js";
import { fold } from "./fold.js";
import { toolText } from "./json-view.js";
import { outlineEntry, showState } from "./outline.js";

/** A tool call with its result: one line that unfolds, and an entry of the outline. */
export class CallView {
  element;
  /** The part that must be in sight for a key to answer the call. */
  line;
  entry;
  /** For a reviewer, the votes on the call. */
  votes = element("div", { class: "call-votes" });
  /** Holds the questions about the call on a screen without a dock. */
  questions = element("div", { class: "own-questions" });
  /** Called when the person clicks the line or the entry. */
  onPick = () => {};
  #grade = element("span", { class: "call-grade" });
  #title;

  /**
   * @param {import("./calls.js").Call} call
   * @param {string | null} result
   * @param {string} title says which of the chat's calls it is
   */
  constructor({ id, name, input }, result, title) {
    this.#title = title;
    const values = argumentSummary(input).map(({ name: key, value }) =>
      element("span", {}, key && [element("bdi", {}, key), " "], element("bdi", { class: "value" }, value), " "));
    const line = [toolName(name), element("span", { class: "call-arguments", dir: "ltr" }, values), outcome(result), this.#grade];
    const details = fold("", line, () => element(
      "div",
      { class: "call-body" },
      pane(t("chat.arguments"), input, id),
      result === null ? element("p", { class: "caption" }, t("chat.no-result-note")) : resultPane(result, null),
    ));
    this.line = /** @type {HTMLElement} */ (details.firstElementChild);
    this.line.addEventListener("click", () => this.onPick());
    this.element = element("div", { class: "call" }, details, this.votes, this.questions);
    this.entry = outlineEntry("call", toolName(name), () => {
      this.onPick();
      this.line.scrollIntoView({ block: "center" });
    });
  }

  /** @param {{state?: import("./outline.js").State, answer?: string, isCurrent?: boolean}} grade empty without questions */
  showGrade(grade) {
    renderIfChanged(this.#grade, grade, ({ state, answer, isCurrent = false }) => {
      this.element.classList.toggle("current", isCurrent);
      this.element.dataset.state = state ?? "";
      showState(this.entry, state, isCurrent);
      const text = answer || (state === "disputed" ? t("chat.state.disputed") : isCurrent && this.#title);
      return state && [element("i", { class: "state-mark", "data-state": state }), element("bdi", { title: answer }, text)];
    });
  }
}

/**
 * A result that stands apart from its call, or has no call.
 *
 * @param {{name?: string, tool_call_id?: string}} turn
 * @param {string} result
 * @param {boolean} hasCall
 */
export function resultView({ name, tool_call_id: id }, result, hasCall) {
  const title = element("span", { class: "call-arguments" }, t(hasCall ? "chat.result" : "chat.result-without-call"));
  const body = () => element("div", { class: "call-body" }, resultPane(result, id ?? null));
  return element("div", { class: "call turn-text" }, fold("", [name && toolName(name), title, outcome(result)], body));
}

/** @param {string} name */
function toolName(name) {
  return element("code", { dir: "auto", title: name }, name || t("chat.unnamed"));
}

/** @param {string | null} result */
function outcome(result) {
  const { text, isError } = result === null ? { text: t("chat.no-result"), isError: false } : resultSummary(result);
  return element("bdi", { class: `call-outcome ${isError ? "failed" : ""}` }, text);
}

/** @type {(result: string, id: string | null) => HTMLElement} */
function resultPane(result, id) {
  return pane(t("chat.result-size", { size: sizeOf(result) }), result, id);
}

/** @type {(title: string, text: string, id: string | null) => HTMLElement} */
function pane(title, text, id) {
  const copy = text !== "" && Object.assign(copyButton(text), { className: "more" });
  const callID = id && element("bdi", { class: "call-id" }, id);
  const head = element("p", { class: "caption" }, element("span", {}, title), callID, copy);
  return element("div", { role: "group", "aria-label": title }, head, toolText(text));
}
