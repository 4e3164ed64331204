import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";

/**
 * Asks how many more people should answer a task.
 *
 * @template T
 * @param {(votes: number | undefined) => Promise<T>} send gets no number for the fewest that could settle the task
 * @param {string} [explanation] who will be asked; by default for an expert who has seen the answers
 * @returns {Promise<T | null>} null if the expert went back
 */
export function askForMoreAnswers(send, explanation = t("adjudicate.ask.not-you")) {
  const votes = element("input", { id: "votes", name: "votes", type: "number", min: 1, max: 100 });
  return openFormDialog({
    title: t("adjudicate.ask-more"),
    content: [
      element("p", {}, explanation),
      field(t("adjudicate.ask.votes"), votes, element("p", { class: "hint" }, t("adjudicate.ask.hint"))),
    ],
    action: t("adjudicate.ask.submit"),
    submit: () => send(votes.valueAsNumber || undefined),
  });
}
