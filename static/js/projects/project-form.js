import { describePolicy, KINDS } from "../answers/kinds.js";
import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { columns, field, lines, numberField, radio } from "../settings/controls.js";
import * as fields from "../settings/project-fields.js";
import { openFormDialog } from "../ui/form-dialog.js";

/** How the server compares answers of each shape by default. */
const MATCHES = { labels: "label", number: "median", spans: "overlap" };

/** The dialog that creates an empty project, with all of its settings. */
export class ProjectForm {
  #api;
  #onCreate;
  #inputs;
  /** The parts of the form that depend on the kind. */
  #parts;

  /** @param {(project: object) => void} onCreate */
  constructor(api, onCreate) {
    this.#api = api;
    this.#onCreate = onCreate;
  }

  async open() {
    this.#parts = kindParts();
    const created = openFormDialog({
      title: t("new-project.title"),
      content: content(this.#parts),
      action: t("new-project.create"),
      draftName: "new-project",
      fields: { ...fields.INPUT_OF_FIELD, scale: "highest" },
      check: () => this.#checkAnswers() ?? fields.checkSettings(this.#inputs),
      submit: () => this.#create(),
    });
    const form = this.#parts.labels.closest("form");
    this.#inputs = form.elements;
    form.addEventListener("input", () => this.#update());
    this.#update();
    const project = await created;
    if (project) this.#onCreate(project);
  }

  get #kind() {
    return KINDS[this.#inputs.kind.value];
  }

  get #minLabels() {
    return this.#kind.minLabels ?? 0;
  }

  #number(name) {
    return Number(this.#inputs[name].value);
  }

  #update() {
    const { labels, scale, overlap, match, policy } = this.#parts;
    const { shape } = this.#kind;
    labels.hidden = this.#minLabels === 0;
    scale.hidden = shape !== "number";
    overlap.hidden = shape !== "spans";
    match.hidden = shape !== "text";
    const [agree, max] = [this.#number("agree"), this.#number("max_answers")];
    const settings = { match: MATCHES[shape] ?? "answer", ...this.#matching, policy: `${agree}/${max}` };
    policy.textContent = agree >= 1 && agree <= max ? describePolicy(settings) : "";
  }

  #checkAnswers() {
    if (this.#kind.shape === "number" && this.#number("lowest") >= this.#number("highest")) {
      return ["highest", t("new-project.scale-order")];
    }
    if (this.#minLabels === 0) return null;
    const labels = lines(this.#inputs.labels.value);
    if (labels.length < this.#minLabels) {
      return ["labels", this.#minLabels === 1 ? t("new-project.one-label") : t("new-project.two-labels")];
    }
    return null;
  }

  /** The matching settings for the answer shape. */
  get #matching() {
    switch (this.#kind.shape) {
      case "text": return { match: this.#inputs.match.value };
      case "spans": return { overlap: this.#number("overlap") };
      case "number": {
        const scale = { lowest: this.#number("lowest"), highest: this.#number("highest") };
        return { scale, tolerance: this.#number("tolerance") };
      }
      default: return {};
    }
  }

  #create() {
    return this.#api.post("/projects", {
      ...fields.readSettings(this.#inputs),
      ...this.#matching,
      kind: this.#inputs.kind.value,
      labels: this.#minLabels > 0 ? lines(this.#inputs.labels.value) : [],
    });
  }
}

function kindParts() {
  const part = (id, ...children) => element("div", { class: "stack tight", id }, children);
  const labelList = { tag: "textarea", rows: 4, dir: "auto", hint: t("new-project.labels-hint") };
  const overlaps = [[0.5, t("new-project.overlap-half")], [1, t("new-project.overlap-exact")]];
  return {
    labels: part("labels-field", field("labels", t("new-project.labels"), labelList)),
    scale: part(
      "scale-field",
      columns(
        numberField("lowest", t("new-project.lowest"), { value: 1 }),
        numberField("highest", t("new-project.highest"), { value: 5 }),
        numberField("tolerance", t("new-project.tolerance"), { min: 0, value: 0 }),
      ),
    ),
    overlap: part("overlap-field", field("overlap", t("new-project.overlap"), { options: overlaps })),
    match: part(
      "match-field",
      radio("match", "word", t("new-project.by-word"), t("new-project.by-word-text"), true),
      radio("match", "answer", t("new-project.whole"), t("new-project.whole-text"), false),
    ),
    policy: element("p", { class: "hint", id: "policy-words" }),
  };
}

function content({ labels, scale, overlap, match, policy }) {
  const group = (legend, ...children) =>
    element("fieldset", { class: "stack tight" }, element("legend", {}, legend), children);
  const folded = (summary, ...children) =>
    element("details", {}, element("summary", {}, summary), element("div", { class: "stack" }, children));
  const kinds = Object.entries(KINDS).map(([kind, { name, description }], index) =>
    radio("kind", kind, name, description, index === 0),
  );
  return [
    fields.nameField("new-project-name"),
    group(t("new-project.kind"), kinds),
    labels,
    scale,
    overlap,
    fields.guidelinesField(3),
    group(t("settings.quorum"), fields.quorumFields(), match, policy),
    folded(t("settings.dispatch"), fields.dispatchFields()),
    folded(t("settings.gold"), element("p", { class: "muted" }, t("settings.gold-text")), fields.goldFields()),
    folded(t("settings.chunking"), fields.chunkingFields()),
  ];
}
