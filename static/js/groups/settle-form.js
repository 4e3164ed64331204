import { AnswerInput } from "../answers/input.js";
import { shapeOf } from "../answers/shapes.js";
import { byId, element, flexRow } from "../dom.js";
import { t } from "../i18n/messages.js";
import { bindKey, keyHint } from "../keys/keys.js";
import { Reasons } from "../review/reasons.js";
import { Form } from "../ui/form.js";
import { FormDraft } from "../ui/unsaved.js";

/** The label for all tasks of a group. It starts empty, and what is entered is kept as a draft for that group. */
export class SettleForm {
  #project;
  #input;
  #submit;
  #form = null;
  #draft = null;
  #group = null;

  /** @param {(request: {label: string, errors: string[], note: string}) => Promise<void>} submit may throw */
  constructor({ api, project }, submit) {
    this.#project = project;
    this.#submit = submit;
    const onChange = (draft) => this.#keep(draft);
    this.#input = new AnswerInput(project, { api, container: byId("input"), onChange, isLabel: true });
    bindKey("submit", () => this.#form.requestSubmit(), { within: byId("settle"), name: t("groups.settle") });
  }

  /** @param {object} example one of the group's tasks */
  show(group, example) {
    byId("settle").hidden = false;
    if (this.#group === group.id) return;
    this.#group = group.id;
    const reasons = new Reasons(this.#project);
    const label = element("input", { type: "hidden", name: "label" });
    const button = element("button", { class: "button primary" }, t("groups.settle"), keyHint("submit"));
    this.#form = element("form", { class: "stack" }, label, reasons.element, flexRow(button));
    byId("settle-form").replaceChildren(this.#form);
    this.#draft = new FormDraft(this.#form, `group-${group.id}`);
    // The list above shows the texts. Only spans need one here, to be marked in.
    const chunk = shapeOf(this.#project).marksText ? example.chunk : { ...example.chunk, text: "" };
    this.#input.show({ ...example, chunk }, label.value);
    const missing = () => (this.#input.draft === "" ? t("groups.missing") : this.#input.missingMessage);
    new Form(this.#form, {
      check: () => (this.#input.value === "" ? ["label", missing()] : null),
      submit: () => this.#submit({ label: this.#input.value, ...reasons.value }),
    });
  }

  hide() {
    byId("settle").hidden = true;
    this.#form?.remove();
    this.#group = this.#draft = null;
  }

  markSaved() {
    this.#draft.markSaved();
  }

  /** Asks before an unsaved label is dropped. Resolves to whether the group may close. */
  async confirmDiscard() {
    return (await this.#draft?.confirmDiscard()) ?? true;
  }

  /** `FormDraft` only knows form controls, so a hidden one mirrors the answer. */
  #keep(value) {
    this.#form.elements.label.value = value;
    this.#form.dispatchEvent(new Event("change"));
  }
}
