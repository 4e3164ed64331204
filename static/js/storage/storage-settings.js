import { byId } from "../dom.js";
import { t } from "../i18n/messages.js";
import { Notice } from "../ui/notice.js";
import { showToast } from "../ui/toast.js";
import { FormDraft } from "../ui/unsaved.js";

/** Loads and saves the storage quota and rules. Both forms share one ETag, which detects concurrent edits. */
export class StorageSettings {
  #api;
  #path;
  #onChange;
  #forms = [];
  #drafts = new Map();
  #etag = null;

  /** @param {() => Promise<void>} onChange called after saving */
  constructor(api, path, onChange) {
    this.#api = api;
    this.#path = `${path}/storage`;
    this.#onChange = onChange;
  }

  /** @param {{element: HTMLFormElement, show: (storage: object) => void}} form */
  add(form) {
    this.#forms.push(form);
  }

  /** Loads the settings into all forms. */
  async load() {
    const { body, etag } = await this.#api.getWithETag(this.#path);
    this.#etag = etag;
    for (const form of this.#forms) this.#show(form, body);
  }

  /** The first time, this also restores the form's draft. */
  #show(form, storage) {
    form.show(storage);
    if (this.#drafts.has(form)) this.#drafts.get(form).markSaved();
    else this.#drafts.set(form, new FormDraft(form.element, form.element.id));
  }

  /**
   * Saves one form's settings, keeping unsaved edits in the other form.
   *
   * @param {"quota" | "rules"} part
   */
  async save(form, part, value) {
    const notice = new Notice(byId(`${part}-notice`));
    notice.clear();
    try {
      const { body, etag } = await this.#api.putWithETag(`${this.#path}/${part}`, value, this.#etag);
      this.#etag = etag;
      this.#show(form, body);
    } catch (error) {
      if (error.status !== 412) throw error;
      return notice.show("warn", t("storage.conflict"), [
        { label: t("settings.show-theirs"), onClick: () => notice.loading(() => this.load()) },
      ]);
    }
    await this.#onChange();
    showToast(t("settings.saved"));
  }
}
