import { byId, element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { table } from "../ui/table.js";

/** The files that the retention rules will erase next. */
export class DueList {
  #api;
  #path;

  constructor(api, path) {
    this.#api = api;
    this.#path = path;
  }

  async load() {
    const { expired } = await this.#api.get(`${this.#path}/storage/retention`);
    const row = ({ filename, erases }) => [
      element("bdi", { class: "nowrap" }, filename),
      t(`storage.erases.${erases}`),
    ];
    renderIfChanged(byId("due"), expired, () =>
      expired.length === 0
        ? element("p", { class: "muted" }, t("storage.nothing-due"))
        : table(t("storage.due"), [t("storage.file"), t("storage.to-be-erased")], expired.map(row)),
    );
  }
}
