import { element } from "../dom.js";
import { formatCount, formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { field } from "../settings/controls.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { showToast } from "../ui/toast.js";

/** Stands in for the name that the user has yet to enter. The preview is the same for every new name. */
const PENDING_NAME = "\uFFFC";
const APPLYING_INTERVAL_MS = 1_000;

/** Changes a project's labels. A change that concerns existing answers is previewed first. */
export class LabelEditor {
  /** @type {string | undefined} the question of a form whose labels are edited */
  question;
  #api;
  #project;
  #path;
  #onChange;
  #onReorder;
  /** The latest request to reorder. Each waits for the one before it, so that the last order wins. */
  #reordering = Promise.resolve();

  /**
   * @param {{onChange: () => Promise<void>, onReorder: () => Promise<void>}} listeners `onChange` reloads the labels,
   *   which a new order does not need
   */
  constructor(api, path, { onChange, onReorder }) {
    this.#api = api;
    this.#project = path;
    this.#path = `${path}/label-changes`;
    this.#onChange = onChange;
    this.#onReorder = onReorder;
  }

  async add(labels) {
    await this.#apply({ action: "add", labels });
    showToast(t("labels.added", { count: labels.length }));
  }

  reorder(labels) {
    const { question } = this;
    this.#reordering = this.#reordering
      .then(() => this.#post({ action: "reorder", labels, question, confirm: true }))
      .then(this.#onReorder)
      .catch((error) => this.#report(error));
  }

  async restore(name) {
    try {
      await this.#apply({ action: "restore", labels: [name] });
      showToast(t("labels.restored", { name }));
    } catch (error) {
      await this.#report(error);
    }
  }

  async rename(name) {
    const title = t("labels.rename-title", { name });
    const to = await this.#confirm({ action: "rename", labels: [name] }, title, t("labels.new-name"));
    if (to === null) return;
    const { question } = this;
    const undo = async () => {
      // The server refuses a change while it is still applying the one before.
      while ((await this.#api.get(`${this.#project}/labels`)).applying) {
        await new Promise((resume) => setTimeout(resume, APPLYING_INTERVAL_MS));
      }
      await this.#apply({ action: "rename", labels: [to], to: name, question });
    };
    showToast(t("labels.renamed", { name, to }), { undo });
  }

  /** Asks what a label means. */
  describe(name, description = "") {
    const properties = { value: description, maxlength: 500, dir: "auto", hint: t("labels.description-hint") };
    return openFormDialog({
      title: t("labels.describe-one", { name }),
      content: [field("label_descriptions", t("labels.description"), properties)],
      action: t("common.save"),
      submit: async ({ elements }) => {
        const patch = await this.#describing({ [name]: elements.label_descriptions.value });
        await this.#api.patch(this.#project, patch, "*");
        await this.#onChange();
      },
    });
  }

  /**
   * @param {string[]} allLabels the project's current and retired labels
   * @returns {Promise<boolean>} whether the labels were merged
   */
  async merge(labels, allLabels) {
    // The server would merge that label too, which the preview did not count.
    const checkName = (name) =>
      allLabels.includes(name) && !labels.includes(name) ? t("labels.merge-other", { name }) : null;
    const title = t("labels.merge-title", { names: formatList(labels) });
    const to = await this.#confirm({ action: "merge", labels }, title, t("labels.merged-name"), checkName);
    if (to !== null) showToast(t("labels.merged", { to }));
    return to !== null;
  }

  /**
   * @param {string[]} order all current labels, to which Undo returns
   * @returns {Promise<boolean>} whether the labels were retired
   */
  async retire(labels, order) {
    const names = formatList(labels);
    if ((await this.#confirm({ action: "retire", labels }, t("labels.retire-title", { names }))) === null) return false;
    const { question } = this;
    const undo = async () => {
      await this.#post({ action: "restore", labels, question, confirm: true });
      await this.#apply({ action: "reorder", labels: order, question });
    };
    showToast(t("labels.retired-done", { names }), { undo });
    return true;
  }

  /** The patch that sets these descriptions. It can replace a form's questions only as a whole. */
  async #describing(descriptions) {
    if (!this.question) return { label_descriptions: descriptions };
    const { form } = await this.#api.get(this.#project);
    const question = form.questions.find(({ name }) => name === this.question);
    question.label_descriptions = { ...question.label_descriptions, ...descriptions };
    return { form };
  }

  #post(change) {
    return this.#api.post(this.#path, { question: this.question, ...change });
  }

  async #apply(change) {
    await this.#reordering;
    await this.#post({ ...change, confirm: true });
    await this.#onChange();
  }

  #report(error) {
    showToast(error.message);
    return this.#onChange();
  }

  /**
   * Shows what a change would touch, and applies it if the user agrees.
   *
   * @param {string} [nameLabel] asks for the resulting label's name under this caption
   * @param {(name: string) => string | null} [checkName] returns what is wrong with the name
   * @returns {Promise<string | null>} that name, or null if the user cancelled
   */
  async #confirm(change, title, nameLabel, checkName = () => null) {
    const { action, labels } = change;
    let preview;
    try {
      preview = await this.#post(nameLabel ? { ...change, to: PENDING_NAME } : change);
    } catch (error) {
      await this.#report(error);
      return null;
    }
    return openFormDialog({
      title,
      content: [
        nameLabel && field("to", nameLabel, { value: labels[0], dir: "auto", required: true }),
        previewList(preview, action),
        preview.estimated && element("p", { class: "hint" }, t("labels.estimated")),
        element("p", {}, t(`labels.consequence.${action}`)),
      ],
      action: t(`labels.confirm.${action}`),
      isDestructive: action === "merge",
      submit: async ({ elements }) => {
        const to = elements.to?.value.trim().normalize();
        const problem = checkName(to);
        if (problem) throw Object.assign(new Error(problem), { field: "to" });
        await this.#apply({ ...change, to });
        return to ?? "";
      },
    });
  }
}

function previewList(preview, action) {
  const counts = ["answers", "labels", "predictions", "gold"];
  if (action === "merge") counts.push("settling", "overturned");
  return element(
    "dl",
    { class: "label-preview" },
    counts.map((name) => [
      element("dt", {}, t(`labels.count.${name}`)),
      element("dd", { class: "number" }, formatCount(preview[name])),
    ]),
  );
}
