import { byId } from "../dom.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { buildForm } from "../ui/form.js";
import { showToast } from "../ui/toast.js";
import { isLocal } from "./local-models.js";
import { changeProject } from "./project-change.js";
import { readSettings, settingsFields } from "./settings-fields.js";
import { Trial } from "./trial.js";

/** What managers can do with a project's model. */
export class ModelActions {
  /** The tasks that a run sends. A judge grades the labeled ones too. */
  scope = "waiting";
  #page;
  #path;
  #onChange;

  /** @param {() => Promise<void>} onChange reloads the page's data */
  constructor(page, onChange) {
    this.#page = page;
    this.#path = `${page.path}/model`;
    this.#onChange = onChange;
  }

  /** The form for a project without a model. */
  connectForm() {
    const trial = new Trial(this.#page.api, this.#path);
    const submit = async (form) => {
      const settings = await trial.settingsOf(form);
      // The first model turns on prefilling.
      await changeProject(this.#page, () => this.#page.api.put(this.#path, settings), this.#onChange);
    };
    const options = { action: t("model.connect"), look: "primary", draftName: "connect", submit };
    return buildForm([settingsFields(this.#page, null), trial.element], options).element;
  }

  /**
   * @param {object} [options]
   * @param {string} [options.field] the setting to focus
   * @param {object} [options.thenStart] the run to start once the settings are saved
   */
  async edit({ field, thenStart } = {}) {
    const { api } = this.#page;
    const { body: { model }, etag } = await api.getWithETag(this.#path);
    if (model === null) return this.#refresh();
    const localModels = isLocal(model) ? (await api.get(`${this.#path}/local`)).models : null;
    const fields = settingsFields(this.#page, model, localModels);
    const trial = isLocal(model) ? null : new Trial(api, this.#path);
    const saving = openFormDialog({
      title: t("model.edit-title"),
      content: [fields, trial?.element],
      action: thenStart ? t("model.save-and-continue") : t("common.save"),
      draftName: "settings",
      submit: async (form) => api.put(this.#path, trial ? await trial.settingsOf(form, model) : readSettings(form), etag),
    });
    const input = field && fields.closest("form").elements.namedItem(field);
    input?.closest("details")?.setAttribute("open", "");
    input?.focus();
    if (!(await saving)) return;
    if (thenStart) return this.start(thenStart);
    showToast(t("model.saved"));
    await this.#refresh();
  }

  async disconnect() {
    if (!(await confirmed(t("model.disconnect-title"), [t("model.disconnect-text")], t("model.disconnect")))) return;
    await this.#change(this.#page.api.delete(this.#path));
  }

  start(options) {
    return this.#change(this.#page.api.post(`${this.#path}/runs`, { tasks: this.scope, ...options }));
  }

  cancel(run) {
    return this.#change(this.#page.api.delete(`${this.#path}/runs/${run.id}`));
  }

  /** Also reloads after a refusal, which usually means that the page was out of date. */
  #change(request) {
    return request.finally(() => this.#refresh());
  }

  async #refresh() {
    await this.#onChange();
    // The button that was pressed is gone, and the headline says what came of it.
    if (document.activeElement === document.body) byId("headline").focus();
  }
}
