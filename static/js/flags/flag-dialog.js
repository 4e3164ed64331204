import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { digitOf } from "../keys/key-names.js";
import { openDialog } from "../ui/dialog.js";
import { field } from "../ui/field.js";
import { buildForm } from "../ui/form.js";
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
 * @param {boolean} isPassage whether it was cut from a longer text
 * @returns {Promise<object | null>} the flag, or null if the user went back
 */
export function askForFlag(api, task, isPassage) {
  const reasons = REASONS[task.audio ? "audio" : "text"];
  const offered = reasons.filter((reason) => reason !== "cut" || task.audio || isPassage);
  // A reason keeps its digit where another is left out.
  const options = offered.map((reason, index) => reasonOption(reason, reasons.indexOf(reason) + 1, index === 0));
  const note = element("input", { id: "flag-note", name: "note", maxlength: 2000, dir: "auto" });
  const choices = element("div", { role: "radiogroup", "aria-label": t("flags.reason") }, options);
  let flag = null;
  const { element: form } = buildForm([choices, field(t("flags.note"), note)], {
    action: t("flags.submit"),
    look: "primary",
    buttons: actionButton("button quiet", t("common.cancel"), () => cancel()),
    async submit() {
      flag = await api.post(`/tasks/${task.id}/flags`, { reason: form.elements.reason.value, note: note.value });
      dialog.close();
    },
  });
  form.addEventListener("change", () => {
    const { value } = form.elements.reason;
    note.required = NEEDS_NOTE.has(value);
    form.querySelector(".primary").textContent = value === "question" ? t("flags.ask") : t("flags.submit");
  });
  form.addEventListener("keydown", (event) => {
    const digit = event.target === note ? null : digitOf(event);
    const choice = digit !== null && options[offered.indexOf(reasons[Number(digit) - 1])]?.control;
    if (!choice) return;
    event.preventDefault();
    choice.click();
    (note.required ? note : choice).focus();
  });

  const dialog = openDialog(t("flags.title"), form);
  dialog.classList.add("flag-dialog");
  const cancel = askBeforeClosing(dialog, () => note.value.trim() !== "");
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(flag)));
}

function reasonOption(reason, digit, isFirst) {
  return element(
    "label",
    { class: "flag-reason" },
    element("input", { type: "radio", name: "reason", value: reason, checked: isFirst, autofocus: isFirst }),
    element("span", {}, t(`flags.reason.${reason}`)),
    element("kbd", { class: "push", "aria-hidden": "true" }, digit),
  );
}
