import { byId, element, flexRow, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { numberedLink } from "../tasks/task-numbers.js";
import { busyButton } from "../ui/row-action.js";
import { table } from "../ui/table.js";
import { explainProblem, problemEvidence } from "./problem.js";

const PAGE_SIZE = 10;

/** The waiting tasks for which the model gave no draft, and why. */
export class FailureList {
  #page;
  #actions;
  #firstPage = "";
  #list = { failures: [], total: 0, next: null };
  #maySend = false;

  /** @param {import("./actions.js").ModelActions | null} actions null if the user may only look */
  constructor(page, actions) {
    this.#page = page;
    this.#actions = actions;
  }

  /** Returns a page of failures, by default the first. */
  fetch(after = null) {
    const { api, path } = this.#page;
    return api.get(`${path}/model/failures?limit=${PAGE_SIZE}${after === null ? "" : `&after=${after}`}`);
  }

  /** @param {boolean} maySend whether a run can be started now */
  show(firstPage, maySend) {
    // The further pages that somebody has opened stay until the list changes.
    if (JSON.stringify(firstPage) !== this.#firstPage) this.#list = firstPage;
    this.#firstPage = JSON.stringify(firstPage);
    this.#maySend = maySend && this.#actions !== null;
    this.#render();
  }

  async #showMore() {
    const page = await this.fetch(this.#list.next);
    this.#list = { ...page, failures: [...this.#list.failures, ...page.failures] };
    this.#render();
    byId("failures").querySelector(".table-frame")?.focus({ preventScroll: true });
  }

  #render() {
    const { failures, total, next } = this.#list;
    renderIfChanged(byId("failures"), [this.#list, this.#maySend], () => {
      if (total === 0) return [];
      const title = t("model.failures.title", { count: total });
      const headers = [t("model.failures.task"), t("model.failures.reason")];
      const sendAgain = () => this.#actions.start({ retry_failed: true, max_tasks: total });
      const buttons = [
        this.#maySend && busyButton("button", t("model.failures.send"), sendAgain),
        next !== null && failures.length < total && busyButton("button quiet", t("common.more"), () => this.#showMore()),
      ].filter(Boolean);
      return [
        element("h2", { id: "failures-title" }, title),
        element("p", { class: "muted readable" }, t("model.failures.text")),
        table(title, headers, failures.map((failure) => this.#row(failure))),
        buttons.length > 0 && flexRow(buttons),
      ].filter(Boolean);
    });
  }

  #row({ task, problem }) {
    return [
      numberedLink(this.#page.project, { id: task }),
      [explainProblem(problem), " ", problemEvidence(problem)],
    ];
  }
}
