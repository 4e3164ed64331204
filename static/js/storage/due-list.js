import { actionButton, byId, element, renderIfChanged, stack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { tableOr } from "../ui/table.js";

/** The files that the retention rules will erase next, and those that they spare until a manager confirms. */
export class DueList {
  #api;
  #path;
  #options;

  /** @param {{notice: any, mayConfirm: boolean}} options */
  constructor(api, path, options) {
    this.#api = api;
    this.#path = `${path}/storage/retention`;
    this.#options = options;
  }

  async load() {
    const [{ expired }, fields] = await Promise.all([this.#api.get(this.#path), this.#api.get(`${this.#path}/fields`)]);
    renderIfChanged(byId("due"), [expired, fields], () =>
      stack(list(t("storage.due"), expired), fields.spared && this.#spared(fields.due)),
    );
  }

  /** @param {object[]} due */
  #spared(due) {
    const confirm = actionButton("button", t("storage.spared.confirm"), () => this.#confirm(due));
    return [
      element("p", { class: "notice warn" }, t("storage.spared.text")),
      list(t("storage.spared.due"), due),
      this.#options.mayConfirm && element("div", {}, confirm),
    ];
  }

  /** @param {object[]} due */
  async #confirm(due) {
    if (!(await confirmed(t("storage.spared.confirm"), [t("erasure.final")], t("erasure.erase")))) return;
    await this.#options.notice.attempt(() => this.#api.post(`${this.#path}/fields`, { due: due.length }));
    await this.load();
  }
}

/**
 * @param {string} title
 * @param {any[]} sources
 */
function list(title, sources) {
  const row = ({ filename, erases }) => [element("bdi", { class: "nowrap" }, filename), t(`storage.erases.${erases}`)];
  return tableOr(t("storage.nothing-due"), title, [t("storage.file"), t("storage.to-be-erased")], sources.map(row));
}
