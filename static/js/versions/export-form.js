import { element } from "../dom.js";
import { Form } from "../ui/form.js";

/** What makes the quality gate stop an export, as `[fail_on value, text]`. "" leaves it to the server's default. */
const GATES = [
  ["", "Leakage"],
  ["fail", "Any failed check"],
  ["warn", "Any warning"],
  ["none", "Nothing (do not check)"],
];

let fieldCount = 0;

/** Chooses the format and options of an export. */
export class ExportForm {
  element;
  #choices;
  #form;
  #summary = element("p", { class: "hint" });
  #button = element("button", { class: "button primary" });

  /**
   * @param {object} choices the project's export options, from the server
   * @param {(request: object) => Promise<void>} onSubmit
   */
  constructor(choices, onSubmit) {
    this.#choices = choices;
    const formats = choices.formats.map((format) => [format.name, format.title]);
    this.element = element(
      "form",
      { class: "stack export-form", novalidate: true, on: { change: () => this.#update() } },
      field("Export format", select("format", formats), this.#summary),
      element("details", {}, element("summary", {}, "Export options"), optionFields(choices)),
      element("div", { class: "row" }, this.#button),
    );
    this.#form = new Form(this.element, { submit: () => onSubmit(this.#request()) });
    this.#update();
  }

  /** Shows only the options that the selected format supports. */
  #update() {
    const { format, features, dtype } = this.element.elements;
    const { title, summary, stores_features, stores_extra_columns } = this.#choices.formats[format.selectedIndex];
    this.#summary.textContent = summary;
    this.#button.textContent = `Generate ${title}`;
    const offersFeatures = stores_features && this.#choices.features.length > 0;
    if (!offersFeatures) features.value = "";
    features.closest(".field").hidden = !offersFeatures;
    dtype.closest(".field").hidden = features.value === "";
    const columns = this.element.querySelector("fieldset");
    columns.hidden = columns.disabled = !stores_extra_columns;
  }

  #request() {
    const text = (name) => this.#form.text(name) || undefined;
    const lines = (name) => text(name)?.split(/\s*\n\s*/);
    return {
      format: text("format"),
      fail_on: text("fail_on"),
      features: text("features"),
      dtype: text("features") && text("dtype"),
      columns: new FormData(this.element).getAll("columns"),
      min_support: this.#form.number("min_support"),
      min_agreement: this.#form.number("min_agreement"),
      languages: lines("languages"),
      groups: lines("groups"),
    };
  }
}

/** A form that asks why a stopped export should be written anyway. */
export function reasonForm(onSubmit) {
  const hint = element("p", { class: "hint" }, "It is recorded in the manifest, the dataset card and the audit log.");
  const reason = input("reason", { required: true, maxlength: 1000, dir: "auto" });
  const form = element(
    "form",
    { class: "stack tight", novalidate: true },
    field("Reason to export anyway", reason, hint),
    element("div", { class: "row" }, element("button", { class: "button" }, "Export anyway")),
  );
  new Form(form, { submit: () => onSubmit(reason.value) });
  return form;
}

function optionFields({ features, dtypes, columns }) {
  const verbatim = (values) => values.map((value) => [value, value]);
  const lines = (name) => element("textarea", { class: "input", name, rows: 2, placeholder: "One per line" });
  return element(
    "div",
    { class: "stack" },
    element(
      "div",
      { class: "columns" },
      field("Stop on", select("fail_on", GATES)),
      field("Features", select("features", [["", "None"], ...verbatim(features)])),
      field("Precision", select("dtype", verbatim(dtypes))),
    ),
    element(
      "fieldset",
      { class: "stack tight" },
      element("legend", { class: "field-name" }, "Extra columns"),
      columns.map(columnCheckbox),
    ),
    element(
      "div",
      { class: "columns" },
      field("Minimum matching answers", input("min_support", { type: "number", min: 0, step: 1 })),
      field("Minimum agreement (0 to 1)", input("min_agreement", { type: "number", min: 0, max: 1, step: "any" })),
      field("Only these languages", lines("languages")),
      field("Only these groups", lines("groups")),
    ),
  );
}

function columnCheckbox({ name, summary }) {
  return element(
    "label",
    { class: "check" },
    element("input", { type: "checkbox", name: "columns", value: name }),
    element("span", {}, name, element("span", { class: "muted" }, `: ${summary}`)),
  );
}

function field(label, control, hint) {
  control.id = `export-field-${++fieldCount}`;
  return element("div", { class: "field" }, element("label", { for: control.id }, label), control, hint);
}

function input(name, attributes) {
  return element("input", { class: "input", name, ...attributes });
}

function select(name, options) {
  const items = options.map(([value, text]) => element("option", { value }, text));
  return element("select", { class: "input", name }, items);
}
