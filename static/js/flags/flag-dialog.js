import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { digitOf } from "../keys/key-names.js";
import { openDialog } from "../ui/dialog.js";
import { Form } from "../ui/form.js";
import { askBeforeClosing } from "../ui/unsaved.js";

const REASONS = {
  audio: ["cut", "overlap", "language", "private", "question", "other"],
  text: ["cut", "language", "private", "question", "other"],
};
const NEEDS_NOTE = new Set(["question", "other"]);

/**
 * Asks what is wrong with a task and flags it. A digit chooses the reason.
 *
 * @param {{id: number, audio: string | null}} task
 * @returns {Promise<object | null>} the flag, or null if the user went back
 */
export function askForFlag(api, task) {
  const reasons = REASONS[task.audio ? "audio" : "text"];
  const note = element("input", { class: "input", id: "flag-note", name: "note", maxlength: 2000, dir: "auto" });
  const submitButton = element("button", { class: "button primary" }, t("flags.submit"));
  const form = element(
    "form",
    { class: "stack", novalidate: true, autocomplete: "off" },
    element("div", { role: "radiogroup", "aria-label": t("flags.reason") }, reasons.map(reasonOption)),
    element("div", { class: "field" }, element("label", { for: note.id }, t("flags.note")), note),
    element("div", { class: "row" }, submitButton, actionButton("button", t("common.cancel"), () => cancel())),
  );
  form.addEventListener("change", () => {
    const { value } = form.elements.reason;
    note.required = NEEDS_NOTE.has(value);
    submitButton.textContent = value === "question" ? t("flags.ask") : t("flags.submit");
  });
  form.addEventListener("keydown", (event) => {
    const digit = event.target === note ? null : digitOf(event);
    const choice = digit !== null && form.elements.reason[Number(digit) - 1];
    if (!choice) return;
    event.preventDefault();
    choice.click();
    (note.required ? note : choice).focus();
  });

  let flag = null;
  new Form(form, {
    async submit() {
      flag = await api.post(`/tasks/${task.id}/flags`, { reason: form.elements.reason.value, note: note.value });
      dialog.close();
    },
  });
  const dialog = openDialog(t("flags.title"), form);
  dialog.classList.add("flag-dialog");
  const cancel = askBeforeClosing(dialog, () => note.value.trim() !== "");
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(flag)));
}

function reasonOption(reason, index) {
  return element(
    "label",
    { class: "flag-reason" },
    element("input", { type: "radio", name: "reason", value: reason, checked: index === 0, autofocus: index === 0 }),
    element("span", {}, t(`flags.reason.${reason}`)),
    element("kbd", { class: "push", "aria-hidden": "true" }, index + 1),
  );
}
