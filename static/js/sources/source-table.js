import { badge, byId, element, focusLabelled, renderIfChanged } from "../dom.js";
import { formatBytes, formatDateTime, formatSeconds } from "../i18n/format.js";
import { Notice } from "../ui/notice.js";
import { Eraser } from "../storage/eraser.js";
import { table } from "../ui/table.js";

const HEADERS = ["File", "State", "Length", "Size", "Group", "Language, licence, consent"];

/** The project's source files and their processing state. */
export class SourceTable {
  #api;
  #path;
  #onChange;
  #mayRemove;
  #mayErase;
  #eraser;
  #notice = new Notice(byId("source-notice"));

  /**
   * @param {() => void} onChange called after a file is removed or erased
   * @param {(permission: string) => boolean} may whether the user has a permission
   */
  constructor(api, path, onChange, may) {
    this.#api = api;
    this.#path = path;
    this.#onChange = onChange;
    this.#mayRemove = may("curate");
    this.#mayErase = may("people");
    this.#eraser = new Eraser(api, path);
  }

  get #mayDelete() {
    return this.#mayRemove || this.#mayErase;
  }

  async load() {
    const { sources } = await this.#api.get(`${this.#path}/sources`);
    renderIfChanged(byId("source-table"), sources, () =>
      sources.length === 0
        ? element(
            "p",
            { class: "muted" },
            `None yet.${this.#mayRemove ? " Upload files above, or import a table." : ""}`,
          )
        : table(this.#mayDelete ? [...HEADERS, ""] : HEADERS, sources.map((source) => this.#row(source)), [2, 3]),
    );
    return sources.some((source) => source.state === "queued" || source.state === "chunking");
  }

  #row(source) {
    return [
      [
        element("span", { class: "filename" }, source.filename),
        element("div", { class: "small muted nowrap", dir: "ltr" }, formatDateTime(source.created_at)),
      ],
      [badge(source.state), source.failure && element("p", { class: "small failure" }, source.failure)],
      source.duration === null ? "–" : formatSeconds(source.duration),
      formatBytes(source.bytes),
      source.group ?? "–",
      [source.language, source.licence, source.consent].filter((detail) => detail !== null).join(" · ") || "–",
      ...(this.#mayDelete ? [this.#deleteButton(source)] : []),
    ];
  }

  /** A failed file is simply removed. Erasing any other file also deletes its labels, so it needs confirmation. */
  #deleteButton(source) {
    const { id, filename, state } = source;
    const remove = () => this.#api.delete(`${this.#path}/sources/${id}`).then(() => `${filename} was removed.`);
    const erase = () => this.#eraser.erase({ source: id }, filename);
    const isFailed = state === "failed";
    if (!(isFailed ? this.#mayRemove : this.#mayErase)) return "";
    const [verb, action] = isFailed ? ["Remove", remove] : ["Erase", erase];
    const button = element("button", { class: "button small", type: "button" }, verb);
    button.setAttribute("aria-label", `${verb} ${filename}`);
    button.addEventListener("click", () => this.#attempt(action, button));
    return button;
  }

  /** Runs a deletion. `action` resolves to the message to show, or to null if the user cancelled. */
  async #attempt(action, button) {
    this.#notice.clear();
    button.disabled = true;
    try {
      const outcome = await action();
      if (outcome !== null) {
        this.#notice.show("good", outcome);
        await this.#onChange();
        return byId("source-title").focus();
      }
    } catch (error) {
      this.#notice.show("bad", error.message);
    }
    button.disabled = false;
    focusLabelled(byId("source-table"), button.getAttribute("aria-label"));
  }
}
