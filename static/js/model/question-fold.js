import { byId, element, renderIfChanged, stack } from "../dom.js";

/** @typedef {{question: string, answer: string, content: unknown[]}} Question */

/**
 * Fills a fold whose line asks a question and answers it briefly, or hides it. It stays as open as it is.
 *
 * @param {string} id
 * @param {unknown} value what the content depends on
 * @param {() => Question | null} describe
 */
export function showQuestion(id, value, describe) {
  renderIfChanged(byId(id), value, () => {
    const fold = describe();
    byId(id).hidden = fold === null;
    return fold && [element("summary", {}, fold.question, " ", element("span", { class: "muted" }, fold.answer)), stack(fold.content)];
  });
}
