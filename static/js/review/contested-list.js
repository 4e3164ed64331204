import { partsOf, questionAsProject } from "../answers/forms.js";
import { answerText } from "../answers/shapes.js";
import { byId, element, renderIfChanged } from "../dom.js";
import { fieldValues, questionTitle } from "../fields/values.js";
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
import { contestedTasks } from "./contested-tasks.js";
import { FormVotes } from "./form-votes.js";

const MAX_ROWS = 100;
/** The ids of the projects in which the user has chosen to see the answers. */
const PREFERENCE = "review-answers";

/** @typedef {{id: number, number: number, chunk: any, questions: string[], answers: string}} Row */

/** Lists the contested tasks. Seeing their answers keeps a reviewer from being asked them, so that is a choice. */
export class ContestedList {
  #page;
  #notice = new Notice(byId("hidden-answers"));
  #filter = { question: "", annotator: "" };

  /** @param {import("../frame/project-page.js").ProjectPage} page */
  constructor(page) {
    this.#page = page;
    byId("more").setAttribute("href", pageURL(page.project, "tasks", { state: "contested" }));
    byId("filters").addEventListener("change", (/** @type {any} */ { target }) => {
      this.#filter = { ...this.#filter, [target.name]: target.value };
      byId("start").hidden = true;
      this.load().catch((error) => page.notice.showError(error));
    });
  }

  async load() {
    const [{ api, path, project }, filter] = [this.#page, this.#filter];
    const withAnswers = preference(PREFERENCE, []).includes(project.id);
    const [{ tasks, hasMore }, counts, { annotators }] = await Promise.all([
      contestedTasks(this.#page, filter, { withAnswers, limit: MAX_ROWS }),
      api.get(`${path}/counts`),
      api.get(`${path}/task-search/choices`),
    ]);
    if (filter !== this.#filter) return;
    if (withAnswers) this.#notice.clear();
    else this.#offerAnswers();
    this.#showFilters(withAnswers ? votedQuestions(project) : [], annotators);
    this.#show(tasks.map((task) => (withAnswers ? openRow(project, task) : closedRow(task))), hasMore, counts.tasks.contested);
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

  /** @type {(questions: any[], people: {name: string}[]) => void} */
  #showFilters(questions, people) {
    const { question, annotator } = this.#filter;
    const titled = questions.map((each) => [each.name, questionTitle(this.#page.project.form, each)]);
    renderIfChanged(byId("filters"), [titled, people], () => [
      titled.length > 1 && filterMenu("question", titled, question),
      filterMenu("annotator", people.map(({ name }) => [name, name]), annotator),
    ]);
  }

  /** @type {(rows: Row[], hasMore: boolean, total: number) => void} */
  #show(rows, hasMore, total) {
    const { project } = this.#page;
    const filter = Object.entries(this.#filter).filter(([, value]) => value !== "");
    const count = filter.length > 0 ? rows.length : total;
    const sequel = votedQuestions(project).length > 1 ? t("contested.only-question") : t("progress.next.settle.text");
    if (total > 0) showHeadline(byId("headline"), t("contested.waiting", { count: total }), sequel);
    else showHeadline(byId("headline"), t("contested.none"), t("adjudicate.done.none-text"));
    byId("start").setAttribute("href", pageURL(project, "adjudicate", filter));
    byId("start").textContent = filter.length > 0 && hasMore ? t("contested.start-matching") : t("contested.start", { count });
    byId("start").hidden = rows.length === 0;
    byId("list").hidden = rows.length === 0 && filter.length === 0;
    byId("more").hidden = !hasMore;
    renderIfChanged(byId("tasks"), rows, () => rowTable(project, rows));
  }
}

/** @type {(name: string, options: any[], chosen: string) => HTMLElement} */
function filterMenu(name, options, chosen) {
  const ariaLabel = name === "question" ? t("contested.question") : t("tasks.column.annotator");
  return Object.assign(select(name, [["", t(`tasks.any.${name}`)], ...options], chosen), { className: "input", ariaLabel });
}

/** @type {(row: any) => Row} for an item of the task search */
function closedRow({ id, number, chunk, answers }) {
  return { id, number, chunk, questions: [], answers: t("tasks.answer-count", { count: answers }) };
}

/** @type {(project: any, task: any) => Row} */
function openRow(project, task) {
  const [{ id, number, chunk }, { form }] = [task, project];
  const counted = task.annotations.filter((/** @type {any} */ { set_aside: isSetAside }) => !isSetAside);
  const against = (/** @type {string[]} */ texts) => texts.map(isolate).join(` ${t("contested.against")} `);
  if (votedQuestions(project).length === 0) {
    // A transcript that is decided word by word shows only its contested words.
    const words = task.words?.filter((/** @type {any} */ { settled }) => !settled).map(candidateTexts) ?? [];
    const whole = groupAnswers(counted).map(({ answer }) => answerText(project, answer, chunk));
    return { id, number, chunk, questions: [], answers: (words.length > 0 ? words : [whole]).map(against).join(" · ") };
  }
  const votes = new FormVotes(project, task);
  const questions = votedQuestions(project).filter(({ name }) => task.questions?.[name]?.state === "contested");
  const answers = questions
    .flatMap((question) => partsOf(form, question, fieldValues(form, task), votes.settledValues))
    .filter((part) => votes.standing(part)?.state === "contested")
    .map((part) => votes.answers(part).map((answer) => shortAnswer(project, part, answer)));
  const titles = questions.map((question) => questionTitle(form, question));
  return { id, number, chunk, questions: titles, answers: answers.map(against).join(" · ") };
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
  const cells = rows.map(({ id, number, chunk, questions, answers }) => {
    const link = { href: pageURL(project, "adjudicate", { task: id }), "aria-label": t("tasks.task", { task: String(number) }) };
    return [
      element("a", link, String(number)),
      chunk.text === null ? saidInOneLine(chunk.filename) : textExcerpt(project, chunk),
      hasQuestions && element("bdi", {}, questions.join(" · ")),
      element("span", { class: "answers" }, answers),
    ].filter(Boolean);
  });
  return table(t("page.contested"), keys.map((key) => t(key)), cells);
}
