import { byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { labeledBox, suggest } from "../ui/field.js";
import { Form } from "../ui/form.js";
import { FormDraft } from "../ui/unsaved.js";

/** The input that holds the value for each basis. */
const VALUE_INPUTS = { source: "source", language: "language", group: "group", column: "column_value" };

/** The dialog that reserves tasks. */
export class AllocationForm {
  #page;
  #onCreated;
  #dialog = byId("reserve-dialog");
  #element = byId("reserve-form");
  #form;
  #draft = null;

  /**
   * @param {import("../frame/project-page.js").ProjectPage} page
   * @param {(allocation: object) => Promise<void>} onCreated
   */
  constructor(page, onCreated) {
    this.#page = page;
    this.#onCreated = onCreated;
    this.#form = new Form(this.#element, { submit: () => this.#submit(), check: () => this.#check() });
    this.#element.addEventListener("change", () => this.#showRelevantFields());
    byId("reserve").addEventListener("click", () => this.#open().catch((error) => page.notice.showError(error)));
    byId("cancel").addEventListener("click", async () => {
      if (await this.#draft.confirmDiscard()) this.#dialog.close();
    });
  }

  async #open() {
    const { api, path } = this.#page;
    const [{ members }, { sources }] = await Promise.all([api.get(`${path}/skills`), api.get(`${path}/sources`)]);
    byId("source").replaceChildren(...sources.map(({ id, filename }) => element("option", { value: id }, filename)));
    const boxes = members.map(({ id, name }) => labeledBox({ name: "people", value: id }, element("bdi", {}, name)));
    byId("people").replaceChildren(...boxes);
    suggest("languages", sources.map(({ language }) => language));
    suggest("groups", sources.map(({ group }) => group));
    suggest("known-skills", members.flatMap(({ skills }) => skills));
    this.#form.clear();
    if (this.#draft === null) this.#draft = new FormDraft(this.#element, "allocation");
    else this.#draft.markSaved();
    this.#showRelevantFields();
    this.#dialog.showModal();
  }

  #showRelevantFields() {
    for (const name of ["basis", "audience"]) {
      for (const part of this.#element.querySelectorAll(`[data-${name}]`)) {
        part.hidden = part.dataset[name] !== this.#form.text(name);
      }
    }
    byId("limits").hidden = this.#isPermanent;
  }

  get #isForSkill() {
    return this.#form.text("audience") === "skill";
  }

  get #isPermanent() {
    return this.#isForSkill && this.#element.elements.permanent.checked;
  }

  get #people() {
    return new FormData(this.#element).getAll("people").map(Number);
  }

  #check() {
    return this.#isForSkill || this.#people.length > 0 ? null : ["audience", t("allocations.form.no-people")];
  }

  async #submit() {
    const form = this.#form;
    const basis = form.text("basis");
    const limit = (name, convert) =>
      this.#isPermanent || form.text(name) === "" ? undefined : convert(form.text(name));
    const allocation = await this.#page.api.post(`${this.#page.path}/allocations`, {
      basis,
      column: basis === "column" ? form.text("column") : undefined,
      value: basis === "any" ? undefined : form.text(VALUE_INPUTS[basis]),
      ...(this.#isForSkill ? { skill: form.text("skill"), permanent: this.#isPermanent } : { people: this.#people }),
      max_tasks: limit("max_tasks", Number),
      quota: limit("quota", Number),
      due_at: limit("due_at", (text) => new Date(text).toISOString()),
    });
    this.#draft.markSaved();
    this.#dialog.close();
    await this.#onCreated(allocation);
  }
}
