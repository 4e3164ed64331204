import { actionButton, columns, element, stack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { modelTitle } from "../model/model-names.js";
import { field, select } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { COMPARISONS } from "./conditions.js";

const SIMPLE_FIELDS = [
  "group", "flagged", "skipped", "differs_from_model", "differs_from_annotator", "min_agreement", "max_agreement",
  "since", "until", "omits_marks", "sample",
];
/** The kinds of question whose answers mark things and label them. */
const MARKING_KINDS = ["span", "segments", "relations", "multilabel"];
const MAX_CONDITIONS = 10;

/** Lets the user set all conditions but the state and the words. */
export function openFilterDialog(address, choices, picks, form) {
  const input = (name, properties) => {
    const control = element("input", { name, value: address.get(name), ...properties });
    return field(t(`tasks.filter.${name.replace("_", "-")}`), control);
  };
  const percent = { type: "number", min: 0, max: 100 };
  const date = { type: "date", max: "9999-12-31" };
  const flags = [["", t("tasks.filter.either")], ["true", t("tasks.flagged")], ["false", t("tasks.not-flagged")]];
  const skips = [["", t("tasks.filter.either")], ["true", t("tasks.skipped")], ["false", t("tasks.not-skipped")]];
  const omissions = [["", t("tasks.filter.either")], ["true", t("tasks.omits-marks")], ["false", t("tasks.omits-no-marks")]];
  const samples = [["", t("tasks.filter.anywhere")], ["true", t("tasks.in-sample")], ["false", t("tasks.not-in-sample")]];
  const judging = picks.filter(({ name }) => name === "model" || name === "verdict");
  const picker = ({ name, value, options }) =>
    field(t(`tasks.column.${name}`), select(name, [["", t(`tasks.any.${name}`)], ...options], value));
  const content = [
    columns(picks.filter((pick) => !judging.includes(pick)).map(picker)),
    input("group", { dir: "auto", maxlength: 1000 }),
    columns(
      field(t("tasks.filter.flags"), select("flagged", flags, address.get("flagged"))),
      field(t("tasks.filter.skips"), select("skipped", skips, address.get("skipped"))),
    ),
    form.questions.some(({ kind }) => MARKING_KINDS.includes(kind)) &&
      field(t("tasks.filter.omissions"), select("omits_marks", omissions, address.get("omits_marks"))),
    judging.length > 0 && [
      columns(judging.map(picker), field(t("tasks.filter.sample"), select("sample", samples, address.get("sample")))),
      element("p", { class: "hint" }, t("tasks.filter.verdict-hint")),
    ],
    comparedFields("differs_from", address, choices),
    columns(input("min_agreement", percent), input("max_agreement", percent)),
    element("p", { class: "hint" }, t("tasks.filter.agreement-hint")),
    columns(input("since", date), input("until", date)),
    element("p", { class: "hint" }, t("tasks.filter.date-hint")),
    choices.columns.length > 0 && columnConditions(choices.columns, address.columnConditions),
  ];
  openFormDialog({
    title: t("tasks.filter.open"),
    content,
    action: t("tasks.view.submit"),
    submit(fields) {
      const data = new FormData(fields);
      const [names, comparisons, values] = ["name", "comparison", "value"].map((name) => data.getAll(name));
      const conditions = values.flatMap((value, index) =>
        value === "" ? [] : { name: names[index], [comparisons[index]]: value },
      );
      // Removals come first, so that they do not clear the question of a new label or verdict.
      const changed = picks.filter(({ name, value }) => data.get(name) !== value)
        .sort((a, b) => Boolean(data.get(a.name)) - Boolean(data.get(b.name)));
      address.change({
        ...Object.assign({}, ...changed.map(({ name, change }) => change(data.get(name)))),
        ...Object.fromEntries(SIMPLE_FIELDS.map((name) => [name, data.get(name)?.trim() ?? address.get(name)])),
        ...(data.get("verdict") && !data.get("model") && !address.get("model") && { model: choices.models[0] }),
        columns: conditions.length > 0 ? JSON.stringify(conditions) : "",
      });
    },
  });
}

/**
 * The pickers for a model and a person, if the project has any.
 *
 * @param {"differs_from" | "show"} purpose starts the names of their parameters
 */
export function comparedFields(purpose, address, { models, annotators }) {
  const lists = {
    model: models.map((name) => [name, modelTitle(name)]),
    annotator: annotators.map(({ id, name }) => [String(id), name]),
  };
  const fields = Object.entries(lists).flatMap(([kind, options]) => {
    const name = `${purpose}_${kind}`;
    const control = select(name, [["", t("tasks.compare.nothing")], ...options], address.get(name));
    return options.length > 0 ? field(t(`tasks.compare.${name.replaceAll("_", "-")}`), control) : [];
  });
  return fields.length > 0 && columns(fields);
}

/** A line for each condition on an imported column. One without a value is dropped. */
function columnConditions(names, conditions) {
  const line = (name, comparison, value) =>
    element(
      "div",
      { class: "columns small-fields condition" },
      field(t("tasks.filter.column"), select("name", names.map((each) => [each, each]), name)),
      field(
        t("tasks.filter.comparison"),
        select("comparison", COMPARISONS.map((each) => [each, t(`tasks.filter.${each}`)]), comparison),
      ),
      field(t("tasks.filter.value"), element("input", { name: "value", value, dir: "auto", maxlength: 1000 })),
    );
  const existing = conditions.flatMap((condition) =>
    COMPARISONS.filter((each) => condition[each]).map((each) => line(condition.name, each, condition[each])),
  );
  const lines = stack(existing.length > 0 ? existing : line());
  const add = actionButton("button", t("tasks.filter.add"), () => {
    lines.appendChild(line()).querySelector("select").focus();
    add.disabled = lines.children.length >= MAX_CONDITIONS;
  });
  return [lines, element("div", {}, add)];
}
