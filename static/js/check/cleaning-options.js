import { folded } from "../dom.js";
import { t } from "../i18n/messages.js";
import { labeledBox } from "../ui/field.js";
import { buildForm } from "../ui/form.js";

const RESEMBLANCES = ["duplicates.semantic", "duplicates.pictures"];

/**
 * What cleaning may do, as far as it applies to these files.
 *
 * @param {any} check
 * @param {import("../report/checks.js").Report} report
 * @param {(settings: object) => Promise<void>} run
 */
export function cleaningOptions({ settings, outcome }, report, run) {
  const splits = report.inputs.map(({ split }) => split);
  const ofOneDataset = [
    splits.length > 1 && splits.includes("test") && "keep_test",
    splits.length === 1 && "divide",
    (settings.drop_empty || report.settings.columns.text) && "drop_empty",
    (settings.unify_labels || report.settings.columns.label) && "unify_labels",
  ];
  const options = [
    ...(report.subsets ? [] : ofOneDataset),
    report.checks.some(({ id, verdict }) => RESEMBLANCES.includes(id) && verdict !== "skipped") && "join_similar",
    (settings.drop_violations || report.checks.some(({ id }) => id.startsWith("rules."))) && "drop_violations",
    (settings.accept_loss || outcome.not_cleaned === "nothing_left") && "accept_loss",
  ].flatMap((name) => name || []);
  if (options.length === 0) return [];
  const boxes = options.map((name) => labeledBox({ name, checked: settings[name] === true }, t(`check.option.${name}`)));
  const form = buildForm(boxes, {
    action: t("check.again"),
    submit: (/** @type {any} */ { elements }) =>
      run({ ...settings, ...Object.fromEntries(options.map((name) => [name, elements[name].checked])) }),
  });
  const fold = folded(t("check.setup"), form.element);
  fold.open = options.includes("accept_loss");
  return fold;
}
