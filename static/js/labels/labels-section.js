import { hasEditableLabels } from "../builder/outline.js";
import { byId } from "../dom.js";
import { t } from "../i18n/messages.js";
import { lines } from "../settings/controls.js";
import { questionTitle, votedQuestions } from "../tasks/questions.js";
import { FoldedSection } from "../ui/folded-section.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { LabelEditor } from "./label-editor.js";
import { LabelTable } from "./label-table.js";

const APPLYING_INTERVAL_MS = 2_000;
const MAX_NAMES_IN_SUMMARY = 8;

/** A project's labels: how often each is used, and adding, reordering, renaming, merging and retiring them. */
export class LabelsSection {
  #page;
  #onChange;
  #choice = /** @type {HTMLSelectElement} */ (byId("labeled-question"));
  #applying = new Notice(byId("applying"));
  #fold;
  #editor;
  #table;
  #timer = 0;
  #latestLoad = 0;

  /**
   * @param {import("../frame/project-page.js").ProjectPage} page its `project` must be kept up to date
   * @param {() => Promise<void>} onChange called after each change of the labels
   */
  constructor(page, onChange) {
    this.#page = page;
    this.#onChange = onChange;
    const reload = async () => void (await Promise.all([this.#reload(), this.#announce(), page.refreshCounts()]));
    this.#editor = new LabelEditor(page.api, page.path, { onChange: reload, onReorder: () => this.#announce() });
    this.#table = new LabelTable(page.project, this.#editor);
    this.#choice.addEventListener("change", () => this.#reload());
    this.#fold = new FoldedSection("labels", () => this.#build());
    this.#showProject(new URLSearchParams(location.search).get("question"));
  }

  /** Call this after the project's settings were saved, since a form's questions may have changed. */
  update() {
    this.#showProject(this.#choice.value);
    return this.#reload();
  }

  /** @param {string} question the name of the one whose labels to show */
  open(question) {
    this.#showProject(question);
    this.#reload();
    this.#fold.open();
  }

  #announce() {
    return this.#page.notice.attempt(this.#onChange).then(() => this.#showProject(this.#choice.value));
  }

  #reload() {
    return this.#page.notice.loading(() => this.#fold.load());
  }

  /** @param {string | null} wanted the question to choose */
  #showProject(wanted) {
    const { project } = this.#page;
    const questions = votedQuestions(project).filter(hasEditableLabels);
    const options = questions.map(({ name }) => new Option(questionTitle(project, name), name, false, name === wanted));
    this.#choice.replaceChildren(...options);
    byId("labels-question").hidden = questions.length === 0;
    const names = [...new Set(questions.length > 0 ? questions.flatMap(({ labels }) => labels) : project.labels)];
    const shown = names.length > MAX_NAMES_IN_SUMMARY ? [...names.slice(0, MAX_NAMES_IN_SUMMARY), "…"] : names;
    byId("label-names").textContent = shown.map((name) => `\u2068${name}\u2069`).join(" · ");
    byId("labels").hidden = names.length === 0;
  }

  async #build() {
    const element = /** @type {HTMLFormElement} */ (byId("add-form"));
    element.hidden = Boolean(this.#page.project.archived_at);
    const form = new Form(element, {
      draftName: "add",
      submit: async () => {
        await this.#editor.add(lines(form.text("labels")));
        form.clear();
      },
    });
    await this.#load();
    return { load: () => this.#load() };
  }

  async #load() {
    const { api, path } = this.#page;
    const load = ++this.#latestLoad;
    clearTimeout(this.#timer);
    const [usage, settings] = await Promise.all([api.get(`${path}/labels`), api.get(path)]);
    if (load !== this.#latestLoad) return;
    const question = this.#choice.value || undefined;
    usage.labels = usage.labels.filter((/** @type {any} */ label) => label.question === question);
    const asked = settings.form.questions.find((/** @type {any} */ { name }) => name === question) ?? settings;
    this.#editor.question = question;
    this.#table.show(usage, asked.label_descriptions ?? {});
    byId("label-usage").textContent = describeUsage(usage);
    if (!usage.applying) return this.#applying.clear();
    this.#applying.show("good", t("labels.applying"));
    this.#timer = setTimeout(() => this.#reload().then(this.#page.refreshCounts), APPLYING_INTERVAL_MS);
  }
}

/** @param {{labels: {retired: boolean, answers: number, tasks: number}[], estimated: boolean}} usage */
function describeUsage({ labels, estimated }) {
  const current = labels.filter((label) => !label.retired);
  const unused = current.filter((label) => label.answers + label.tasks === 0).length;
  const total = t("labels.headline", { count: current.length });
  if (unused === 0) return `${total} ${t("labels.all-used")}`;
  // A sample cannot show that a label is unused.
  return estimated ? total : `${total} ${t("labels.unused", { count: unused })}`;
}
