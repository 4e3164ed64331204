import { byId, element } from "../dom.js";
import { Form } from "../ui/form.js";
import { formatCount, formatPlural } from "../i18n/format.js";
import { exportEntry } from "./export-history.js";

/** The label of the text input for each kind of subject. */
const PROMPTS = {
  source: "File name, ID or SHA-256",
  group: "Speaker or author",
  annotator: "Account or pseudonym",
  example: "Example ID",
};
const SPLITS = ["train", "validation", "test"];

/** Finds the versions and exports that contain a file, a group, a person's votes or an example. */
export class LineageForm {
  #api;
  #path;
  #form;

  constructor(api, path) {
    this.#api = api;
    this.#path = path;
    const fields = Object.fromEntries(Object.keys(PROMPTS).map((kind) => [kind, "subject"]));
    this.#form = new Form(byId("lineage-form"), { submit: () => this.#trace(), fields });
    byId("lineage-kind").addEventListener("change", () => this.#showPrompt());
    this.#showPrompt();
  }

  #showPrompt() {
    byId("lineage-prompt").textContent = PROMPTS[this.#form.text("kind")];
    byId("lineage").replaceChildren();
  }

  async #trace() {
    const result = byId("lineage");
    result.replaceChildren();
    const query = new URLSearchParams({ [this.#form.text("kind")]: this.#form.text("subject") });
    const { sources, versions } = await this.#api.get(`${this.#path}/lineage?${query}`);
    result.replaceChildren(...sources.map(sourceLine), ...versions.toReversed().map(versionEntry));
    if (versions.length === 0) result.append(element("p", {}, "Not in any version."));
  }
}

function sourceLine({ id, filename, sha256 }) {
  const digest = element("code", { title: sha256 }, sha256.slice(0, 12));
  const name = element("bdi", { class: "filename" }, filename);
  return element("p", { class: "small muted" }, `File ${id}: `, name, ", SHA-256 ", digest);
}

function versionEntry({ name, matches, splits, exports }) {
  const counts = SPLITS.filter((split) => split in splits).map((split) => `${split} ${formatCount(splits[split])}`);
  return element(
    "div",
    { class: "stack tight" },
    element("h3", {}, `${formatPlural(matches, "example", "examples")} in ${name} (${counts.join(", ")})`),
    exports.length === 0
      ? element("p", { class: "muted" }, "Not in any export of this version.")
      : element("ul", { class: "entries" }, exports.map((match) => exportEntry(match.export, match.matches))),
  );
}
