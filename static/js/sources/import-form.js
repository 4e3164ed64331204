import { kindOf } from "../answers/kinds.js";
import { byId } from "../dom.js";
import { Form } from "../ui/form.js";
import { formatPlural } from "../i18n/format.js";

/** Imports tables of items, predictions and past answers. */
export class ImportForm {
  #api;
  #path;
  #kind;
  #onImport;
  #inputs = byId("import-form").elements;
  #form;

  /** @param {() => void} onImport called after each imported file */
  constructor(api, path, project, onImport) {
    this.#api = api;
    this.#path = path;
    this.#kind = kindOf(project);
    this.#onImport = onImport;
    // Recordings cannot be imported from a table, only their transcripts.
    if (this.#kind.medium === "audio") this.#inputs.as.options[0].text = "Transcripts from Label Studio";
    this.#form = new Form(byId("import-form"), { submit: () => this.#send() });
    byId("import-as").addEventListener("change", () => this.#update());
    this.#update();
  }

  #update() {
    const rowType = this.#inputs.as.value;
    byId("import-model-field").hidden = rowType === "annotations" || rowType === "gold";
    byId("import-columns").textContent = this.#columnHint(rowType);
  }

  #columnHint(rowType) {
    switch (rowType) {
      case "predictions": return "Columns id (or task) and label; optionally score (0 to 1) and model.";
      case "annotations": return "Columns id (or task), annotator and label; optionally at (a timestamp).";
      case "gold": return "Columns id (or task) and label. Gold tasks test annotators and stay out of the dataset.";
      default: {
        if (this.#kind.medium === "audio") return "A JSON export. Recordings are matched by file name.";
        const texts = this.#kind.hasTextPair ? "Columns a and b" : "Column text";
        return `${texts}; optionally id, group, prediction, score and model.`;
      }
    }
  }

  async #send() {
    const [file] = this.#inputs.filename.files;
    const query = new URLSearchParams({ filename: file.name, as: this.#inputs.as.value });
    const model = this.#form.text("model");
    if (model && !byId("import-model-field").hidden) query.set("model", model);
    const [bar, outcome] = [byId("import-progress"), byId("import-outcome")];
    outcome.hidden = true;
    bar.hidden = false;
    bar.value = 0;
    try {
      const result = await this.#api.upload(`${this.#path}/imports?${query}`, file, (fraction) => {
        // Once the file is sent, the bar is indeterminate while the server imports the rows.
        if (fraction < 1) bar.value = fraction;
        else bar.removeAttribute("value");
      });
      outcome.textContent = `${file.name}: ${describe(result)}.`;
      outcome.hidden = false;
      this.#inputs.filename.value = "";
      this.#onImport();
    } finally {
      bar.hidden = true;
    }
  }
}

function describe(result) {
  const parts = [];
  for (const [singular, plural, added, present] of [
    ["item", "items", result.items, result.items_present],
    ["prediction", "predictions", result.predictions, result.predictions_present],
    ["answer", "answers", result.annotations, result.annotations_present],
    ["gold answer", "gold answers", result.gold, result.gold_present],
  ]) {
    if (added + present === 0) continue;
    parts.push(`${formatPlural(added, singular, plural)} added${present > 0 ? `, ${present} already present` : ""}`);
  }
  if (result.people > 0) parts.push(`${formatPlural(result.people, "account", "accounts")} created without a login`);
  if (result.settled > 0) parts.push(`${formatPlural(result.settled, "task", "tasks")} settled`);
  return [parts.join("; ") || "nothing to add", ...result.left_out].join("; ");
}
