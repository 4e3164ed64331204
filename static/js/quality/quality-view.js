import { inLocalDays } from "../charts/days.js";
import { byId, renderIfChanged } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { formWithDataNames } from "../tasks/data-names.js";
import { Notice } from "../ui/notice.js";
import { showSection } from "../ui/section.js";
import { showToast } from "../ui/toast.js";
import { agreementSummary, questionsOf } from "./agreement.js";
import { ModelView } from "./model-view.js";
import { disagreements, peopleLines } from "./people.js";
import { accuracyByQuestion, questionTable } from "./questions.js";
import { reliabilityTable } from "./reliability-table.js";

/** The quality page. A large project opens with a sample, and is measured whole on request. */
export class QualityView {
  #page;
  #namedForm;
  #models;
  #sampleNotice = new Notice(byId("sample"));
  /** Whether a large project was measured whole. That is too slow to repeat after every answer. */
  #isWhole = false;
  #quality = null;

  /** @param {import("../frame/project-page.js").ProjectPage} page */
  constructor(page) {
    this.#page = page;
    this.#models = new ModelView(page);
  }

  async load() {
    const { api, path } = this.#page;
    if (this.#isWhole) return;
    const quality = await api.get(`${path}/quality?extent=sample`);
    if (this.#isWhole) return;
    if (Boolean(quality.sample) !== Boolean(this.#quality?.sample)) this.#offerWhole(quality.sample);
    await this.#show(quality);
  }

  async #show(quality) {
    const { api, path, project, may } = this.#page;
    const [{ annotators, models }, questions] = [quality, questionsOf(project, quality)];
    const activity = await inLocalDays((query) => api.get(`${path}/activity${query}`));
    const named = { ...project, form: await (this.#namedForm ??= formWithDataNames(this.#page)) };
    const onPause = may("people") ? (annotator) => this.#togglePause(annotator) : null;
    this.#quality = quality;
    renderIfChanged(byId("agreement"), [questions, activity], () => agreementSummary(project, questions, activity.people));
    renderIfChanged(byId("people"), [annotators, activity], () => peopleLines(project, annotators, activity.people));
    showSection("disagreements", activity.disagreements.length > 0 ? activity : null, () => disagreements(named, activity));
    renderIfChanged(byId("by-question"), quality, () => [questionTable(questions), ...accuracyByQuestion(project, quality)]);
    byId("whole-forms").hidden = !quality.questions;
    byId("reliability-section").hidden = byId("figures").hidden = annotators.length === 0;
    renderIfChanged(byId("reliability"), annotators, () => reliabilityTable(project, annotators, onPause));
    await this.#models.show(models);
  }

  #offerWhole(sample) {
    if (!sample) return this.#sampleNotice.clear();
    const text = t("quality.sample.text", { tasks: sample.tasks, answers: sample.answers_per_person });
    const measure = { label: t("quality.sample.measure-all"), onClick: () => this.#measureWhole(sample) };
    this.#sampleNotice.show("good", text, [measure]);
  }

  async #measureWhole(sample) {
    const { api, path, notice } = this.#page;
    this.#sampleNotice.show("good", t("quality.sample.measuring"));
    try {
      const quality = await api.get(`${path}/quality`);
      this.#isWhole = true;
      await this.#show(quality);
      this.#sampleNotice.show("good", t("quality.sample.whole", { time: formatDateTime(api.now) }));
    } catch (error) {
      this.#offerWhole(sample);
      notice.showError(error);
    }
  }

  async #togglePause({ id, name, paused }) {
    await this.#setPaused(id, paused === null);
    if (paused !== null) return showToast(t("quality.resumed", { name }));
    showToast(t("quality.paused-now", { name }), { undo: () => this.#setPaused(id, false) });
  }

  async #setPaused(id, isPaused) {
    const { api, path } = this.#page;
    await (isPaused ? api.post(`${path}/members/${id}/pause`) : api.delete(`${path}/members/${id}/pause`));
    const change = (each) => (each.id === id ? { ...each, paused: isPaused ? "manager" : null } : each);
    await this.#show({ ...this.#quality, annotators: this.#quality.annotators.map(change) });
  }
}
