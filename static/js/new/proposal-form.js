import { KINDS } from "../answers/kinds.js";
import { MAX_SCALE } from "../builder/outline.js";
import { byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { ALONE } from "../projects/quorums.js";
import { checkbox, columns, field, lines, numberField, radio } from "../settings/controls.js";
import { nameField, questionField } from "../settings/project-fields.js";
import { updateCuttingFields } from "../sources/cutting.js";
import { formatName } from "../sources/import-result.js";
import { previewTable } from "../sources/preview-table.js";
import { shownName } from "../ui/folders.js";
import { Form } from "../ui/form.js";
import { FirstTask } from "./first-task.js";
import { peopleField } from "./people-field.js";
import { answersIn, answersTo, bringsAnswers, kindsFor, teamPolicy } from "./proposal.js";
import { uploadChoices, uploadFields } from "./upload-fields.js";

const ROLES = ["text", "a", "b", "id", "group"];

/**
 * @typedef {object} Choices
 * @property {Record<string, any>} settings the body of `POST /projects`
 * @property {Record<string, string>} columns the column for each role that has one
 * @property {string} labelColumn the column or question that the labels come from, or ""
 * @property {boolean} suggests whether a plain table's labels are shown as suggestions
 * @property {Record<string, string>} upload the details of uploaded files, and how to cut them
 * @property {boolean} isAlone
 */

/** The few settings that a project needs to start, filled in with a proposal. */
export class ProposalForm {
  #dropped;
  #firstTask;
  /** @type {Record<string, any>} */
  #inputs;
  #votes = 0;
  #rows = element("div", { class: "stack tight" });
  #button = element("button", { class: "button primary" });

  /**
   * @param {import("../api.js").API} api
   * @param {import("./dropped-files.js").Dropped} dropped
   * @param {import("./proposal.js").Proposal} proposal
   * @param {{launch: import("./launch.js").Launch, onForm: (choices: Choices) => void, onCancel: () => void}} options
   */
  constructor(api, dropped, proposal, { launch, onForm, onCancel }) {
    this.#dropped = dropped;
    this.#firstTask = new FirstTask(api, dropped);
    const cancel = element("button", { class: "button quiet", type: "button" }, t("start.other"));
    cancel.addEventListener("click", onCancel);
    const more = element("button", { class: "button", type: "button" }, t("builder.more"));
    more.addEventListener("click", () => onForm(this.#choices));
    const fields = [this.#settingFields(proposal), element("p", {}, more)];
    const settings = element("fieldset", { class: "stack", role: "none" }, fields);
    const form = element(
      "form",
      { class: "stack", novalidate: true, autocomplete: "off", on: { input: () => this.#update() } },
      settings,
      dropped.sort === "table" && this.#columnFields(proposal),
      uploadFields(dropped),
      element("div", { class: "row" }, this.#button, cancel),
    );
    byId("settings").replaceChildren(form);
    this.#inputs = form.elements;
    this.#inputs.name.value = proposal.name;
    this.#setAnswers(proposal);
    if (this.#votes > 1) this.#inputs.people.value = "team";
    this.#inputs.label_column?.addEventListener("input", () => this.#takeLabelsFromColumn());
    this.#update();
    if (this.#minLabels > proposal.labels.length) this.#inputs.labels.focus();
    // If a table is refused, its columns can be chosen again, but the project is there.
    const onCreate = () => (settings.disabled = cancel.hidden = true);
    new Form(form, {
      fields: { scale: "highest" },
      check: () => this.#check(),
      submit: () => launch.run(this.#choices, onCreate),
    });
  }

  /** @returns {Record<string, any>} */
  get #kind() {
    return KINDS[/** @type {keyof typeof KINDS} */ (this.#inputs.kind.value)];
  }

  get #minLabels() {
    return this.#kind.minLabels ?? 0;
  }

  /** @returns {Choices} */
  get #choices() {
    const inputs = this.#inputs;
    const [lowest, highest] = [inputs.lowest.valueAsNumber, inputs.highest.valueAsNumber];
    const isAlone = inputs.people.value === "alone";
    const { previews: [preview], companions } = this.#dropped;
    const suggests = Boolean(inputs.suggests?.checked) && !inputs.suggests.closest("[hidden]");
    const settings = {
      name: inputs.name.value.trim(),
      kind: inputs.kind.value,
      question: inputs.question.value.trim(),
      policy: isAlone ? ALONE : teamPolicy(this.#votes),
      dispatch: suggests || preview?.tool || companions.length > 0 ? { prefill: true } : undefined,
      labels: this.#minLabels > 0 ? lines(inputs.labels.value) : [],
      scale: this.#kind.shape === "number" ? { lowest, highest } : undefined,
      match: this.#kind.shape === "text" ? "word" : undefined,
    };
    // `group` is a column of a plain table, and a detail of anything else.
    const [roles, upload] = preview && !preview.tool ? [ROLES, {}] : [[], uploadChoices(inputs)];
    const chosen = roles.filter((role) => inputs[role]?.value && !inputs[role].closest(".field").hidden);
    const columnOf = Object.fromEntries(chosen.map((role) => [role, inputs[role].value]));
    return { settings, columns: columnOf, labelColumn: inputs.label_column?.value ?? "", suggests, upload, isAlone };
  }

  /** @param {import("./proposal.js").Proposal} proposal */
  #settingFields({ labelColumn, votes = 0 }) {
    const group = (/** @type {string} */ legend, /** @type {Node[]} */ options) =>
      element("fieldset", { class: "stack tight" }, element("legend", {}, legend), options);
    const kinds = Object.entries(KINDS)
      .filter(([kind]) => kindsFor(this.#dropped).includes(kind))
      .map(([kind, { name, description }]) => radio("kind", kind, name, description, false));
    const labelList = { tag: "textarea", rows: 4, dir: "auto", hint: t("new-project.labels-hint") };
    return [
      nameField("new-project-name"),
      peopleField(teamPolicy(votes)),
      group(t("new-project.kind"), kinds),
      questionField(),
      this.#labelSourceFields(labelColumn),
      field("labels", t("new-project.labels"), labelList),
      columns(
        numberField("lowest", t("new-project.lowest"), { value: 1, min: -MAX_SCALE, max: MAX_SCALE }),
        numberField("highest", t("new-project.highest"), { value: 5, min: -MAX_SCALE, max: MAX_SCALE }),
      ),
    ];
  }

  /** @param {string} chosen */
  #labelSourceFields(chosen) {
    const [preview] = this.#dropped.previews;
    if (bringsAnswers(preview)) {
      const options = preview.questions.map(({ name }) => /** @type {[string, string]} */ ([name, name]));
      return options.length > 1 && field("label_column", t("start.question"), { options });
    }
    const names = Object.keys(preview?.values ?? {});
    if (names.length === 0) return false;
    const column = columnSelect("label_column", t("start.label-column"), names, chosen);
    return [column, checkbox("suggests", t("start.suggest"))];
  }

  /** @param {import("./proposal.js").Proposal} proposal */
  #columnFields(proposal) {
    const [{ columns: names, tool, read_as: readAs }] = this.#dropped.previews;
    if (tool) return [element("h2", {}, formatName(tool, readAs)), this.#rows];
    const selects = ROLES.map((role) => columnSelect(role, t(`import-role.${role}`), names, proposal.columns[role]));
    return [
      element("h2", {}, t("start.columns")),
      this.#rows,
      element("div", { class: "column-roles" }, selects),
      element("p", { class: "hint" }, t("start.columns-hint")),
    ];
  }

  /** @param {import("./proposal.js").Answers} answers */
  #setAnswers({ kind, labels, scale, votes = 0 }) {
    this.#votes = Math.max(this.#votes, votes);
    this.#inputs.kind.value = kind;
    this.#inputs.labels.value = labels.join("\n");
    if (scale) [this.#inputs.lowest.value, this.#inputs.highest.value] = [scale.lowest, scale.highest];
  }

  #takeLabelsFromColumn() {
    const column = this.#inputs.label_column.value;
    const [preview] = this.#dropped.previews;
    const question = bringsAnswers(preview) && preview.questions.find(({ name }) => name === column);
    if (column !== "") this.#setAnswers(question ? answersTo(question) : answersIn(preview.values[column]));
  }

  #update() {
    const inputs = this.#inputs;
    const { hasTextPair = false, shape } = this.#kind;
    inputs.labels.closest(".field").hidden = this.#minLabels === 0;
    inputs.lowest.closest(".columns").hidden = shape !== "number";
    if (inputs.suggests) {
      inputs.label_column.closest(".field").hidden = hasTextPair;
      inputs.suggests.closest(".check").hidden = hasTextPair || inputs.label_column.value === "";
    }
    for (const role of inputs.text ? ["a", "b"] : []) {
      inputs[role].closest(".field").hidden = !hasTextPair;
      inputs[role].required = hasTextPair;
      inputs.text.required = !hasTextPair;
    }
    updateCuttingFields(inputs, null);
    const choices = this.#choices;
    const { files, previews } = this.#dropped;
    this.#rows.replaceChildren(
      ...previews.flatMap((preview, index) => [
        files.length > 1 ? element("h3", {}, element("bdi", {}, shownName(files[index]))) : "",
        previewTable(preview, preview.tool ? shownRoles(preview) : choices.columns, shownName(files[index])),
      ]),
    );
    const next = choices.isAlone ? t("start.label") : t("start.invite");
    this.#button.textContent = bringsAnswers(previews[0]) ? t("start.import") : next;
    const { scale } = choices.settings;
    const steps = scale ? scale.highest - scale.lowest : 1;
    if (steps > 0 && steps <= MAX_SCALE) this.#firstTask.show(choices);
  }

  /** @returns {[string, string] | null} */
  #check() {
    const { labels, scale } = this.#choices.settings;
    if (scale && scale.lowest >= scale.highest) return ["highest", t("new-project.scale-order")];
    if (labels.length >= this.#minLabels) return null;
    return ["labels", this.#minLabels === 1 ? t("new-project.one-label") : t("new-project.two-labels")];
  }
}

/**
 * @param {string} name
 * @param {string} label
 * @param {string[]} columnNames
 * @param {string} chosen
 */
export function columnSelect(name, label, columnNames, chosen) {
  const options = [["", t("import.no-column")], ...columnNames.map((each) => [each, each])];
  const result = field(name, label, { options: /** @type {[string, string][]} */ (options) });
  result.querySelector("select").value = chosen;
  return result;
}

/**
 * In another tool's export of recordings, the role `text` is that of their paths.
 *
 * @param {import("./dropped-files.js").TablePreview} preview
 * @returns {Record<string, string>}
 */
function shownRoles({ roles, media, subjects }) {
  const { text, ...others } = roles;
  return media === "audio" && !subjects.includes("annotations") ? { audio: text, ...others } : roles;
}
