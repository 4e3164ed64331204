import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { Form } from "../ui/form.js";

/**
 * Asks how many more people should answer a task.
 *
 * @param {(votes: number | undefined) => Promise<T>} send gets no number for the fewest that could settle the task
 * @returns {Promise<T | null>} null if the expert went back
 * @template T
 */
export function askForMoreAnswers(send) {
  const votes = element("input", { class: "input", id: "votes", name: "votes", type: "number", min: 1, max: 100 });
  const form = element(
    "form",
    { class: "stack", novalidate: true },
    element(
      "div",
      { class: "field" },
      element("label", { for: votes.id }, t("adjudicate.ask.votes")),
      votes,
      element("p", { class: "hint" }, t("adjudicate.ask.hint")),
    ),
    element(
      "div",
      { class: "row" },
      element("button", { class: "button primary" }, t("adjudicate.ask.submit")),
      element("button", { class: "button", type: "button", on: { click: () => dialog.close() } }, t("common.cancel")),
    ),
  );
  let outcome = null;
  new Form(form, {
    async submit() {
      outcome = await send(votes.valueAsNumber || undefined);
      dialog.close();
    },
  });
  const dialog = openDialog(t("adjudicate.ask-more"), element("p", {}, t("adjudicate.ask.not-you")), form);
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(outcome)));
}
