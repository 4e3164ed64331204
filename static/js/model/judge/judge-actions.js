import { t } from "../../i18n/messages.js";
import { confirmed } from "../../ui/confirm.js";
import { showToast } from "../../ui/toast.js";
import { changeProject } from "../project-change.js";
import { plannedSample } from "./sample-plan.js";

/** What managers can do to test a judge. Each action reloads the page's data, also after a refusal. */
export class JudgeActions {
  #page;
  #onChange;

  /**
   * @param {import("../../frame/project-page.js").ProjectPage} page
   * @param {() => Promise<void>} onChange reloads the page's data
   */
  constructor(page, onChange) {
    this.#page = page;
    this.#onChange = onChange;
  }

  /** @param {object} settings the body of `PUT …/model` */
  connect(settings) {
    return this.#change(async (api, path) => {
      await api.put(`${path}/model`, settings);
      await this.#prepareTest();
      await api.post(`${path}/model/runs`, { tasks: "all" });
    });
  }

  /** Prepares the test of a judge whose verdicts are there already. */
  startTest() {
    return this.#change(() => this.#prepareTest());
  }

  hideVerdicts() {
    return this.#change(() => this.#hideVerdicts());
  }

  gradeAll() {
    return this.#change((api, path) => api.post(`${path}/model/runs`, { tasks: "all", retry_failed: true }));
  }

  /** @type {(prompt: string, tasks: "all" | "labeled") => Promise<void>} */
  changeInstructions(prompt, tasks) {
    return this.#change(async (api, path) => {
      const { body: { model }, etag } = await api.getWithETag(`${path}/model`);
      await api.put(`${path}/model`, { ...model, has_key: undefined, prompt: prompt || undefined }, etag);
      await api.post(`${path}/model/runs`, { tasks });
    });
  }

  /** @type {(sample: {share: number, comes_first: boolean}, share: number) => Promise<void>} */
  async enlargeSample({ share: earlier, comes_first: cameFirst }, share) {
    const draw = (/** @type {object} */ request) => this.#change((api, path) => api.put(`${path}/sample`, request));
    await draw({ share, comes_first: true });
    showToast(t("judge.sample-grown"), { undo: () => draw({ share: earlier, comes_first: cameFirst }) });
  }

  /**
   * Draws single tasks, because a few large groups may be why the old sample does not stand for the project.
   *
   * @type {(subject: import("./subject.js").Subject, counts: import("../takeover.js").TaskCounts) => Promise<void>}
   */
  async replaceSample(subject, counts) {
    const plan = plannedSample(counts);
    if (plan === null) return;
    const { tasks, labeled } = plan;
    const effects = [
      t("judge.draw-new.effect", { tasks: subject.counted(tasks) }),
      t(labeled > 0 ? "judge.draw-new.some-labeled" : "judge.draw-new.none-labeled", { labeled, rest: tasks - labeled }),
    ];
    if (!(await confirmed(t("judge.draw-new.title"), effects, t("judge.draw-new")))) return;
    await this.#change(async (api, path) => {
      await api.delete(`${path}/sample`);
      await this.#prepareTest({ unit: "task" });
    });
  }

  /** Hides the verdicts from annotators, and serves a random sample first. */
  async #prepareTest(options = {}) {
    const { api, path } = this.#page;
    await this.#hideVerdicts();
    const [{ sample }, { tasks }] = await Promise.all([api.get(`${path}/sample`), api.get(`${path}/counts`)]);
    const share = sample?.share ?? plannedSample(tasks)?.share;
    if (share) await api.put(`${path}/sample`, { share, comes_first: true, ...options });
  }

  /** A task that has shown a verdict can never join the sample, so prefilling would also keep the sample from growing. */
  #hideVerdicts() {
    return this.#page.api.patch(this.#page.path, { dispatch: { prefill: false } }, "*");
  }

  /** @param {(api: import("../../api.js").API, path: string) => Promise<unknown>} send */
  #change(send) {
    return changeProject(this.#page, () => send(this.#page.api, this.#page.path), this.#onChange);
  }
}
