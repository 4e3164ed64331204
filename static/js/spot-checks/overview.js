import { byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatDateTime, formatList, formatRate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { questionTitle } from "../tasks/questions.js";
import { numberedLink } from "../tasks/task-numbers.js";
import { Form } from "../ui/form.js";
import { showSection } from "../ui/section.js";
import { table } from "../ui/table.js";
import { showToast } from "../ui/toast.js";
import { FormDraft } from "../ui/unsaved.js";
import { describeErrorRate, originTable } from "./error-rate.js";

/** The server stops counting the waiting checks here. */
const MAX_WAITING = 10_000;

/** What the spot checks have found, what is left to do, and the size of the sample. */
export class Overview {
  #page;
  #draft = null;

  /** @param {ProjectPage} page */
  constructor(page) {
    this.#page = page;
    byId("share-form").hidden = !page.may("curate");
    new Form(byId("share-form"), { submit: () => this.#saveShare() });
  }

  /** @param {{isExhausted?: boolean}} [options] whether the server has just said that none is left for this reviewer */
  async show({ isExhausted = false } = {}) {
    const { api, path, notice } = this.#page;
    const load = async () => this.#render(await api.get(`${path}/spot-checks`), isExhausted);
    await notice.attempt(load, () => this.show({ isExhausted }));
  }

  async #saveShare() {
    const share = byId("share").valueAsNumber / 100;
    const results = await this.#page.api.put(`${this.#page.path}/spot-checks/share`, { share });
    this.#draft.markSaved();
    this.#render(results, false);
    showToast(share === 0 ? t("spot-checks.turned-off") : t("spot-checks.share-saved", { share: formatRate(share) }));
  }

  #render(results, isExhausted) {
    const { share, total, by_origin: byOrigin, recent_errors: errors } = results;
    const [finding, detail] = total ? describeErrorRate(total) : [t("spot-checks.none-yet"), t("spot-checks.purpose")];
    byId("headline").replaceChildren(finding, " ", element("span", {}, detail));
    byId("next-step").replaceChildren(...this.#nextStep(results, isExhausted));
    byId("save-share").classList.toggle("primary", share === 0);
    if (!this.#draft) {
      // Rounding removes the noise of binary fractions, such as 7.000000000000001.
      byId("share").value = Number((share * 100).toPrecision(12));
      this.#draft = new FormDraft(byId("share-form"), "share");
    }
    showSection("origins", total ? byOrigin : null, () => [element("h2", {}, t("spot-checks.by-origin")), originTable(byOrigin)]);
    const recent = () => [element("h2", {}, t("spot-checks.recent-errors")), this.#errorTable(errors)];
    showSection("errors", errors.length > 0 ? errors : null, recent);
    byId("overview").hidden = false;
  }

  #nextStep({ share, waiting }, isExhausted) {
    const text = (key, values) => element("p", {}, t(key, values));
    if (share === 0) return [text(this.#page.may("curate") ? "spot-checks.off" : "spot-checks.off-ask")];
    if (waiting === 0) return [text("spot-checks.all-checked")];
    if (isExhausted) return [text("spot-checks.left-to-others", { count: waiting })];
    const href = pageURL(this.#page.project, "spot-checks", { check: 1 });
    return [
      element("a", { class: "button primary", href }, t("spot-checks.start")),
      text(waiting < MAX_WAITING ? "spot-checks.waiting" : "spot-checks.waiting-many", { count: waiting }),
    ];
  }

  #errorTable(errors) {
    const { project } = this.#page;
    const hasForm = project.answer_shape === "form";
    const rows = errors.map(({ task, origin, reviewer, checked_at: at, questions = [] }) => [
      numberedLink(project, { id: task }),
      t(`spot-checks.origin.${origin}`),
      element("bdi", {}, reviewer),
      formatDateTime(at),
      ...(hasForm ? [formatList(questions.map((name) => questionTitle(project, name)))] : []),
    ]);
    const headers = ["task", "origin", "reviewer", "date"].map((name) => t(`spot-checks.column.${name}`));
    if (hasForm) headers.push(t("spot-checks.column.questions"));
    return table(t("spot-checks.recent-errors"), headers, rows);
  }
}
