import { byId, element } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { Form } from "../ui/form.js";
import { exportEntry } from "./export-history.js";

const KINDS = ["source", "group", "annotator", "example"];
const SPLITS = ["train", "validation", "test"];

/** Finds the versions and exports that contain a file, a group, a person's votes or an example. */
export class LineageForm {
  #api;
  #path;
  #form;

  constructor(api, path) {
    this.#api = api;
    this.#path = path;
    const fields = Object.fromEntries(KINDS.map((kind) => [kind, "subject"]));
    this.#form = new Form(byId("lineage-form"), { submit: () => this.#trace(), fields });
    byId("lineage-kind").addEventListener("change", () => this.#showPrompt());
    this.#showPrompt();
  }

  #showPrompt() {
    byId("lineage-prompt").textContent = t(`lineage-prompt.${this.#form.text("kind")}`);
    byId("lineage").replaceChildren();
  }

  async #trace() {
    const result = byId("lineage");
    result.replaceChildren();
    const query = new URLSearchParams({ [this.#form.text("kind")]: this.#form.text("subject") });
    const { sources, versions } = await this.#api.get(`${this.#path}/lineage?${query}`);
    result.replaceChildren(...sources.map(sourceLine), ...versions.toReversed().map(versionEntry));
    if (versions.length === 0) result.append(element("p", {}, t("lineage.no-version")));
  }
}

function sourceLine({ filename: name }) {
  return element("p", { class: "muted" }, t("lineage.file", { name }));
}

function versionEntry({ name, matches: count, splits, exports }) {
  const counts = SPLITS.filter((split) => split in splits).map((split) =>
    t("lineage.split", { split: t(`split.${split}`), number: splits[split] }),
  );
  return element(
    "div",
    { class: "stack tight" },
    element("h3", {}, t("lineage.found", { count, name, splits: formatList(counts, "unit") })),
    exports.length === 0
      ? element("p", { class: "muted" }, t("lineage.no-export"))
      : element("ul", { class: "entries" }, exports.map((match) => exportEntry(match.export, match.matches))),
  );
}
