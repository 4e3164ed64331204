import { comparedFields } from "../../fields/values.js";
import { formWithDataNames } from "../../tasks/data-names.js";
import { isBuiltIn } from "../local-models.js";
import { gradedQuestions } from "./subject.js";

/**
 * @typedef {object} Judged
 * @property {any} figures
 * @property {import("../../fields/values.js").Form} form with the data's own names for what is compared
 * @property {string} column the one that the figures are sliced by, or ""
 * @property {any[]} versions newest first, the latest with their own `figures`
 * @property {string[]} models those that have verdicts, the newest first
 */

/** Each version's figures take a request. */
const MAX_MEASURED_VERSIONS = 10;

/** Loads a judge's figures for the model, the question and the column that the reader has chosen. */
export class JudgeData {
  /** @type {Record<string, string>} the browser keeps them for the next visit */
  choices;
  #page;
  #storageKey;
  /** @type {Promise<import("../../fields/values.js").Form> | null} */
  #namedForm = null;
  /** @type {string[] | null} */
  #columns = null;
  /** @type {Map<string, any>} the figures of other versions, by what they depend on */
  #earlierFigures = new Map();

  /** @param {import("../../frame/project-page.js").ProjectPage} page */
  constructor(page) {
    this.#page = page;
    this.#storageKey = `quorum.judge.${page.project.id}`;
    // A chosen model is not kept, so that a visit starts with the judge that its link names, or the one in use.
    const model = new URLSearchParams(location.search).get("judge") ?? "";
    this.choices = { ...JSON.parse(localStorage.getItem(this.#storageKey) ?? "{}"), model };
  }

  /** @type {(name: string, value: string) => void} */
  choose(name, value) {
    this.choices[name] = value;
    localStorage.setItem(this.#storageKey, JSON.stringify(this.choices));
  }

  /** @returns {Promise<Judged | null>} null if there is nothing to measure */
  async fetch() {
    const { api, path, project } = this.#page;
    const questions = gradedQuestions(project).map(({ name }) => name);
    if (questions.length === 0) return null;
    /** @type {[{models: string[]}, {versions: any[]}]} */
    const [filters, { versions }] = await Promise.all([api.get(`${path}/task-search/choices`), api.get(`${path}/model/versions`)]);
    const models = filters.models.filter((name) => !isBuiltIn(name));
    if (models.length === 0) return null;
    const model = [this.choices.model, versions.find((version) => version.is_in_use)?.model].find((name) => models.includes(name)) ?? models[0];
    const question = questions.includes(this.choices.question) ? this.choices.question : questions[0];
    const { figures, column } = await this.#slicedFigures({ model, question });
    const measured = await Promise.all(versions.map(async (version, index) => {
      if (version.model === model) return { ...version, figures };
      const isMeasured = index < MAX_MEASURED_VERSIONS && models.includes(version.model);
      return { ...version, figures: isMeasured ? await this.#figuresOfVersion(version, figures) : null };
    }));
    const form = comparedFields(project.form).length > 0 ? await (this.#namedForm ??= formWithDataNames(this.#page)) : project.form;
    return { figures, form, column, versions: measured, models };
  }

  /** @param {{model: string, question: string}} query */
  async #slicedFigures(query) {
    // Only the figures name the columns that they can be sliced by.
    const whole = this.#columns === null ? await this.#figures(query) : null;
    /** @type {string[]} */
    const columns = whole?.slice_columns ?? this.#columns;
    const column = columns.includes(this.choices.column) ? this.choices.column : (columns[0] ?? "");
    this.#columns = null;
    const figures = column ? await this.#figures({ ...query, slice: column }) : (whole ?? (await this.#figures(query)));
    this.#columns = figures.slice_columns;
    return { figures, column };
  }

  /**
   * A version that is not in use gets no new verdicts, so its figures are loaded again only when the labels change.
   * After a fair test of the shown version, the others are counted on that test's tasks too.
   *
   * @type {(version: {model: string, is_in_use: boolean}, shown: any) => Promise<any>}
   */
  async #figuresOfVersion({ model, is_in_use: isInUse }, shown) {
    const query = { model, question: shown.question, ...(shown.uses_newer_labels && { shared_with: shown.model }) };
    const key = JSON.stringify([query, shown.compared, shown.matched]);
    if (isInUse || !this.#earlierFigures.has(key)) this.#earlierFigures.set(key, await this.#figures(query));
    return this.#earlierFigures.get(key);
  }

  /** @param {Record<string, string>} query */
  #figures(query) {
    return this.#page.api.get(`${this.#page.path}/model/figures?${new URLSearchParams(query)}`);
  }
}
