import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { Form } from "../ui/form.js";

let fieldCount = 0;

/** An input or a select with its label. */
export function field(label, control) {
  fieldCount += 1;
  control.id = `task-field-${fieldCount}`;
  control.classList.add("input");
  return element("div", { class: "field" }, element("label", { for: control.id }, label), control);
}

/** @param {[string, string][]} options values and their texts */
export function select(name, options, chosen) {
  const option = ([value, text]) => element("option", { value, selected: value === chosen }, text);
  return element("select", { name }, options.map(option));
}

/**
 * Opens a dialog with a form, which closes once `submit` has succeeded.
 *
 * @param {{submitLabel: string, submit: (data: FormData) => void | Promise<void>, check?: Function}} options
 */
export function openFormDialog(title, content, { submitLabel, submit, check }) {
  const cancel = { class: "button", type: "button", on: { click: () => dialog.close() } };
  const form = element(
    "form",
    { class: "stack", novalidate: true, autocomplete: "off" },
    content,
    element(
      "div",
      { class: "row" },
      element("button", { class: "button primary" }, submitLabel),
      element("button", cancel, t("common.cancel")),
    ),
  );
  new Form(form, {
    check,
    async submit() {
      await submit(new FormData(form));
      dialog.close();
    },
  });
  const dialog = openDialog(title, form);
  return dialog;
}
