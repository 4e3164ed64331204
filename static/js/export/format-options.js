import { columns, element, stack } from "../dom.js";
import { formatCount, formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { modelTitle } from "../model/model-names.js";
import { questionTitle } from "../tasks/questions.js";
import { field, labeledBox, select } from "../ui/field.js";
import { describeConditions } from "./conditions.js";

/** What makes the quality gate stop an export, as `[fail_on value, text]`. "" leaves it to the server's default. */
const GATES = [
  ["", t("gate.on-leakage")],
  ["fail", t("gate.on-failure")],
  ["warn", t("gate.on-warning")],
  ["none", t("gate.never")],
];

/** What happens to tags such as `[silence]`, as `[tags value, text]`. */
const TAGS = ["keep", "empty", "omit"].map((value) => [value, t(`export.tags.${value}`)]);

/** The limits of captions, as `[field, text]`. */
const LIMITS = [
  ["max_line_length", t("export.max-line-length")],
  ["max_lines", t("export.max-lines")],
  ["max_cue_seconds", t("export.max-cue-seconds")],
];

/** The options of the formats under "Something else". They belong in a `Form`. */
export class FormatOptions {
  element;
  #choices;
  #format;

  /** @param {object} choices the project's export options, from the server */
  constructor(choices, project) {
    this.#choices = choices;
    this.element = element(
      "fieldset",
      { class: "stack format-options", on: { change: () => this.showFor(this.#format) } },
      field(t("export.question"), select("question", questionChoices(choices, project))),
      element("details", {}, element("summary", {}, t("export.options")), optionFields(choices)),
    );
  }

  /** Selects what people corrected since the latest model. */
  chooseCorrections() {
    const { since_model: model, corrected } = this.element.elements;
    model.value = this.#choices.models[0];
    corrected.checked = true;
    this.element.querySelector("details").open = true;
  }

  /** @param {string} name "" for all questions, or for the chats themselves */
  chooseQuestion(name) {
    this.element.elements.question.value = name;
  }

  /** Shows only the options that a format supports. */
  showFor(format) {
    const { features, dtype, captions, fail_on: gate } = this.element.elements;
    const { styles, stores_features, stores_extra_columns } = format;
    // A question that was left over from another format would turn the chats into their verdicts.
    if (format.writes_chats && format.name !== this.#format?.name) this.chooseQuestion("");
    this.#format = format;
    // By default, the server does not check subtitles.
    gate.options[0].text = t(styles.includes("captions") ? "gate.subtitles" : "gate.on-leakage");
    const offersFeatures = stores_features && this.#choices.features.length > 0;
    if (!offersFeatures) features.value = "";
    features.closest(".field").hidden = !offersFeatures;
    dtype.closest(".field").hidden = features.value === "";
    const columns = this.element.querySelector("fieldset");
    columns.hidden = columns.disabled = !stores_extra_columns;
    captions.closest("label").hidden = captions.disabled = !styles.includes("captions");
    this.element.querySelector(".limits").hidden = captions.disabled || !captions.checked;
    this.#offerQuestions(format);
  }

  /** Offers the parts of a form that the format can hold. */
  #offerQuestions({ questions, holds_form, writes_chats }) {
    const { question } = this.element.elements;
    question.closest(".field").hidden = !questions;
    if (!questions) return;
    question.options[0].text = t(writes_chats ? "export.question.chats" : "export.all-questions");
    const fitting = holds_form || writes_chats || questions.length === 0 ? ["", ...questions] : questions;
    for (const option of question.options) option.disabled = !fitting.includes(option.value);
    if (!fitting.includes(question.value)) question.value = fitting[0];
  }

  /** The request that exports the format with these options. */
  get request() {
    const { elements } = this.element;
    const text = (name) => elements[name].value.trim() || undefined;
    const number = (name) => text(name) && Number(text(name));
    const lines = (name) => text(name)?.split(/\s*\n\s*/);
    const limits = Object.fromEntries(LIMITS.map(([name]) => [name, number(name)]));
    return {
      ...(elements.captions.matches(":checked:enabled") && { styles: ["captions"], ...limits }),
      align: text("align"),
      format: this.#format.name,
      question: text("question"),
      fail_on: text("fail_on"),
      features: text("features"),
      dtype: text("features") && text("dtype"),
      tags: text("tags"),
      columns: [...this.element.querySelectorAll("[name=columns]:checked:enabled")].map(({ value }) => value),
      min_support: number("min_support") ?? 0,
      min_agreement: number("min_agreement") ?? 0,
      languages: lines("languages"),
      groups: lines("groups"),
      since_model: elements.since_model.value || undefined,
      corrected: elements.corrected.checked,
    };
  }
}

/** A request's options in the words of this form. Its `format` and `reason` are shown elsewhere. */
export function describeOptions(options, project) {
  const gate = (rules) => GATES.find(([value]) => value === rules)?.[1] ?? rules;
  const parts = [
    ["question", t("export.question"), (name) => questionTitle(project, name)],
    ["fail_on", t("gate.stop-on"), gate],
    ["features", t("export.features"), String],
    ["dtype", t("export.precision"), String],
    ["tags", t("export.tags"), (value) => t(`export.tags.${value}`)],
    ["columns", t("export.columns"), formatList],
    ["align", t("export.align"), String],
    ...LIMITS.map((limit) => [...limit, formatCount]),
    ["min_support", t("export.min-support"), formatCount],
    ["min_agreement", t("export.min-agreement"), formatCount],
    ["languages", t("export.languages"), formatList],
    ["groups", t("export.groups"), formatList],
    ["since_model", t("export.since-model"), modelTitle],
  ];
  return parts
    .filter(([key]) => String(options[key] ?? "") !== "")
    .map(([key, name, format]) => t("versions.named-value", { name, value: format(options[key]) }))
    .concat(options.styles?.includes("captions") ? [t("export.captions")] : [])
    .concat(options.styles?.includes("chats") ? [t("export.style.chats")] : [])
    .concat(options.keep ? [describeConditions(project, options.keep)] : [])
    .concat(options.corrected ? [t("export.corrected")] : [])
    .join(" · ");
}

function questionChoices({ formats }, project) {
  const names = new Set(formats.flatMap(({ questions }) => questions ?? []));
  return [["", t("export.all-questions")], ...[...names].map((name) => [name, questionTitle(project, name)])];
}

function optionFields({ formats, features, dtypes, columns: extra, models, aligners }) {
  const verbatim = (values) => values.map((value) => [value, value]);
  const lines = (name) => element("textarea", { class: "input", name, rows: 2, placeholder: t("export.one-per-line") });
  return stack(
    columns(
      field(t("gate.stop-on"), select("fail_on", GATES)),
      field(t("export.features"), select("features", [["", t("export.no-features")], ...verbatim(features)])),
      field(t("export.precision"), select("dtype", verbatim(dtypes))),
    ),
    element("div", { hidden: !formats.some(({ tags }) => tags) }, field(t("export.tags"), select("tags", TAGS))),
    labeledBox({ name: "captions", checked: true }, element("span", {}, t("export.captions"))),
    element(
      "div",
      { class: "columns limits" },
      LIMITS.map(([name, text]) => field(text, element("input", { name, type: "number", min: 1, step: "any" }))),
    ),
    element(
      "div",
      { hidden: aligners.length === 0 },
      field(t("export.align"), select("align", [["", t("export.align.none")], ...verbatim(aligners)])),
    ),
    element(
      "fieldset",
      { class: "stack tight" },
      element("legend", {}, t("export.columns")),
      extra.map(columnCheckbox),
    ),
    columns(
      field(t("export.min-support"), element("input", { name: "min_support", type: "number", min: 0, step: 1 })),
      field(t("export.min-agreement"), element("input", { name: "min_agreement", type: "number", min: 0, max: 1, step: "any" })),
      field(t("export.languages"), lines("languages")),
      field(t("export.groups"), lines("groups")),
    ),
    element(
      "div",
      { class: "stack", hidden: models.length === 0 },
      field(t("export.since-model"), select("since_model", [["", t("export.any-time")], ...models.map((name) => [name, modelTitle(name)])])),
      labeledBox({ name: "corrected" }, element("span", {}, t("export.corrected"))),
    ),
  );
}

function columnCheckbox({ name, summary }) {
  return labeledBox(
    { name: "columns", value: name },
    element("span", {}, element("code", {}, name), " ", element("span", { class: "muted" }, summary)),
  );
}
