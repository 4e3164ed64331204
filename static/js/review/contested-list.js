import { partsOf, questionAsProject } from "../answers/forms.js";
import { answerText } from "../answers/shapes.js";
import { byId, element, renderIfChanged } from "../dom.js";
import { fieldValues, questionTitle, textOf } from "../fields/values.js";
import { pageURL } from "../frame/project-nav.js";
import { isolate } from "../i18n/language.js";
import { t } from "../i18n/messages.js";
import { preference, setPreference } from "../keys/preferences.js";
import { textExcerpt } from "../tasks/columns.js";
import { votedQuestions } from "../tasks/questions.js";
import { select } from "../ui/field.js";
import { showHeadline } from "../ui/headline.js";
import { Notice } from "../ui/notice.js";
import { saidInOneLine } from "../ui/said.js";
import { table } from "../ui/table.js";
import { groupAnswers } from "./answer-groups.js";
import { FormVotes } from "./form-votes.js";

const MAX_ROWS = 100;
/** The ids of the projects in which the user has chosen to see the answers. */
const PREFERENCE = "review-answers";

/** @typedef {{id: number, chunk: any, people: string[], questions: string[], answers: string}} Row */

/** Lists the contested tasks. Seeing their answers keeps a reviewer from being asked them, so that is a choice. */
export class ContestedList {
  #page;
  #notice = new Notice(byId("hidden-answers"));
  #filter = { question: "", annotator: "" };
  /** @type {Row[]} */
  #rows = [];
  #total = 0;

  /** @param {import("../frame/project-page.js").ProjectPage} page */
  constructor(page) {
    this.#page = page;
    byId("more").setAttribute("href", pageURL(page.project, "tasks", { state: "contested" }));
    byId("filters").addEventListener("change", (/** @type {any} */ { target }) => {
      Object.assign(this.#filter, { [target.name]: target.value });
      this.#show();
    });
  }

  async load() {
    const { api, path, project } = this.#page;
    if (preference(PREFERENCE, []).includes(project.id)) {
      const { tasks, remaining } = await api.get(`${path}/adjudication?limit=${MAX_ROWS}`);
      [this.#rows, this.#total] = [tasks.map((/** @type {any} */ { task }) => openRow(project, task)), remaining];
      this.#notice.clear();
    } else {
      const search = api.get(`${path}/task-search?state=contested&limit=${MAX_ROWS}`);
      const [{ tasks }, counts] = await Promise.all([search, api.get(`${path}/counts`)]);
      [this.#rows, this.#total] = [tasks.map(closedRow), counts.tasks.contested];
      this.#offerAnswers();
    }
    this.#showFilters();
    this.#show();
    return false;
  }

  #offerAnswers() {
    const onClick = () => {
      setPreference(PREFERENCE, [...preference(PREFERENCE, []), this.#page.project.id]);
      byId("main").focus({ preventScroll: true });
      this.load().catch((error) => this.#page.notice.showError(error));
    };
    if (!byId("hidden-answers").hasChildNodes()) {
      this.#notice.show("good", t("contested.hidden"), [{ label: t("tasks.reveal.open"), onClick }]);
    }
  }

  #showFilters() {
    const offered = { question: this.#rows.map((row) => row.questions), annotator: this.#rows.map((row) => row.people) };
    const filters = Object.entries(this.#filter).map(([name, chosen]) => {
      const values = new Set([chosen, ...offered[/** @type {keyof offered} */ (name)].flat()].filter(Boolean).sort());
      return { name, options: [["", t(`tasks.any.${name}`)], ...[...values].map((value) => [value, value])], chosen };
    });
    renderIfChanged(byId("filters"), filters, () => filters.filter(({ options }) => options.length > 1).map(filterMenu));
  }

  #show() {
    const [{ project }, { question, annotator }, total] = [this.#page, this.#filter, this.#total];
    const rows = this.#rows.filter(({ questions, people }) =>
      (!question || questions.includes(question)) && (!annotator || people.includes(annotator)));
    const tasks = question || annotator ? { tasks: rows.map(({ id }) => id).join(",") } : null;
    const sequel = votedQuestions(project).length > 1 ? t("contested.only-question") : t("progress.next.settle.text");
    if (total > 0) showHeadline(byId("headline"), t("contested.waiting", { count: total }), sequel);
    else showHeadline(byId("headline"), t("contested.none"), t("adjudicate.done.none-text"));
    byId("start").setAttribute("href", pageURL(project, "adjudicate", tasks ?? {}));
    byId("start").textContent = t("contested.start", { count: tasks ? rows.length : total });
    byId("start").hidden = rows.length === 0;
    byId("list").hidden = this.#rows.length === 0;
    byId("more").hidden = total <= this.#rows.length;
    renderIfChanged(byId("tasks"), rows, () => rowTable(project, rows));
  }
}

/** @param {{name: string, options: any[], chosen: string}} filter */
function filterMenu({ name, options, chosen }) {
  const ariaLabel = name === "question" ? t("contested.question") : t("tasks.column.annotator");
  return Object.assign(select(name, options, chosen), { className: "input", ariaLabel });
}

/** @type {(row: any) => Row} for an item of the task search */
function closedRow({ id, chunk, annotators, answers }) {
  return { id, chunk, people: annotators, questions: [], answers: t("tasks.answer-count", { count: answers }) };
}

/** @type {(project: any, task: any) => Row} */
function openRow(project, task) {
  const [{ id, chunk }, { form }] = [task, project];
  const counted = task.annotations.filter((/** @type {any} */ { set_aside: isSetAside }) => !isSetAside);
  const row = { id, chunk, people: counted.map((/** @type {any} */ { annotator }) => annotator) };
  const against = (/** @type {string[]} */ texts) => texts.map(isolate).join(` ${t("contested.against")} `);
  if (votedQuestions(project).length === 0) {
    // A transcript that is decided word by word shows only its contested words.
    const words = task.words?.filter((/** @type {any} */ { settled }) => !settled).map(candidateTexts) ?? [];
    const whole = groupAnswers(counted).map(({ answer }) => answerText(project, answer, chunk));
    return { ...row, questions: [], answers: (words.length > 0 ? words : [whole]).map(against).join(" · ") };
  }
  const votes = new FormVotes(project, task);
  const questions = votedQuestions(project).filter(({ name }) => task.questions?.[name]?.state === "contested");
  const answers = questions
    .flatMap((question) => partsOf(form, question, fieldValues(form, task), votes.settledValues))
    .filter((part) => votes.standing(part)?.state === "contested")
    .map((part) => votes.answers(part).map((answer) => shortAnswer(project, part, answer)));
  const titles = questions.map((question) => questionTitle(form, question));
  return { ...row, questions: titles, answers: answers.map(against).join(" · ") };
}

/** @param {{candidates: {text: string}[]}} word */
function candidateTexts({ candidates }) {
  return candidates.map(({ text }) => text || t("review.no-word"));
}

/** @type {(project: any, part: import("../answers/forms.js").Part, answer: string) => string} */
function shortAnswer(project, part, answer) {
  const side = part.question.kind === "pairwise" && part.options[["a", "b"].indexOf(answer)];
  return side ? side.title : answerText(questionAsProject(project, part.question), answer, part);
}

/** @type {(project: any, rows: Row[]) => HTMLElement} */
function rowTable(project, rows) {
  const hasQuestions = rows.some(({ questions }) => questions.length > 0);
  const content = rows.some(({ chunk }) => chunk.text === null) ? "tasks.column.sound" : "tasks.column.text";
  const keys = ["tasks.column.id", content, ...(hasQuestions ? ["contested.question"] : []), "review.answers"];
  const cells = rows.map(({ id, chunk, questions, answers }) => {
    const link = { href: pageURL(project, "adjudicate", { task: id }), "aria-label": t("tasks.task", { task: String(id) }) };
    return [
      element("a", link, String(id)),
      subject(project, chunk),
      hasQuestions && element("bdi", {}, questions.join(" · ")),
      element("span", { class: "answers" }, answers),
    ].filter(Boolean);
  });
  return table(t("page.contested"), keys.map((key) => t(key)), cells);
}

/** @type {(project: any, chunk: any) => HTMLElement} a chat is known by the user's last turn, and a recording by its file */
function subject(project, chunk) {
  const turn = [chunk.fields?.[project.form.fields[0].name]].flat().filter((each) => each?.role === "user").at(-1);
  if (turn) return textExcerpt(project, { ...chunk, text: textOf(turn) });
  return chunk.text === null ? saidInOneLine(chunk.filename) : textExcerpt(project, chunk);
}
