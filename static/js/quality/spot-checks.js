import { byId, element, renderIfChanged } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { formatCount, formatDateTime, formatList, formatRate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { questionTitle } from "../tasks/questions.js";
import { numberedLink } from "../tasks/task-numbers.js";
import { Form } from "../ui/form.js";
import { showSection } from "../ui/section.js";
import { table } from "../ui/table.js";
import { showToast } from "../ui/toast.js";
import { FormDraft } from "../ui/unsaved.js";

const ORIGINS = ["quorum", "expert", "prediction"];
/** The server stops counting the waiting checks here. */
const MAX_WAITING = 10_000;

/** What the spot checks have found, how many are left, and the size of the sample. The checking is done in Review. */
export class SpotCheckSection {
  #page;
  #share = /** @type {HTMLInputElement} */ (byId("share"));
  /** @type {FormDraft | null} */
  #draft = null;

  /** @param {import("../frame/project-page.js").ProjectPage} page */
  constructor(page) {
    this.#page = page;
    new Form(/** @type {HTMLFormElement} */ (byId("share-form")), { submit: () => this.#saveShare() });
  }

  async load() {
    this.#show(await this.#page.api.get(`${this.#page.path}/spot-checks`));
  }

  async #saveShare() {
    const share = this.#share.valueAsNumber / 100;
    const results = await this.#page.api.put(`${this.#page.path}/spot-checks/share`, { share });
    this.#draft?.markSaved();
    this.#show(results);
    showToast(share === 0 ? t("spot-checks.turned-off") : t("spot-checks.share-saved", { share: formatRate(share) }));
  }

  /** @param {any} results of `GET /projects/:project/spot-checks` */
  #show({ share, waiting, total, by_origin: byOrigin, recent_errors: errors }) {
    renderIfChanged(byId("error-rate"), [total, byOrigin], () =>
      total
        ? [element("p", {}, describeErrorRate(total)), originTable(byOrigin)]
        : element("p", { class: "muted" }, `${t("spot-checks.none-yet")} ${t("spot-checks.purpose")}`),
    );
    renderIfChanged(byId("next-check"), [share, waiting], () => this.#nextStep(share, waiting));
    const recent = () => [element("h3", {}, t("spot-checks.recent-errors")), errorTable(this.#page.project, errors)];
    showSection("recent-errors", errors.length > 0 ? errors : null, recent);
    if (this.#draft) return;
    // Rounding removes the noise of binary fractions, such as 7.000000000000001.
    this.#share.value = String(Number((share * 100).toPrecision(12)));
    this.#draft = new FormDraft(/** @type {HTMLFormElement} */ (byId("share-form")), "share");
    byId("share-form").hidden = !this.#page.may("curate");
  }

  /** @type {(share: number, waiting: number) => unknown} */
  #nextStep(share, waiting) {
    const { project, may } = this.#page;
    if (share === 0) return element("p", {}, may("curate") ? t("spot-checks.off") : t("spot-checks.off-ask"));
    if (waiting === 0) return element("p", {}, t("spot-checks.all-checked"));
    const href = pageURL(project, "review", { show: "spot-checks", check: 1 });
    return [
      mayOpen(project, "review") && element("a", { class: "button", href }, t("spot-checks.start")),
      element("p", {}, t(waiting < MAX_WAITING ? "spot-checks.waiting" : "spot-checks.waiting-many", { count: waiting })),
    ];
  }
}

/** @type {(rate: any) => string} the finding, and how certain it is */
function describeErrorRate({ checked, errors, rate, low, high }) {
  const interval = t("spot-checks.interval", { errors, count: checked, low: formatRate(low), high: formatRate(high) });
  return `${t("spot-checks.rate", { rate: formatRate(rate) })} ${interval}`;
}

/** @param {Record<string, any>} byOrigin the error rates by where the checked labels came from */
function originTable(byOrigin) {
  const rows = ORIGINS.filter((origin) => origin in byOrigin).map((origin) => {
    const { checked, errors, rate, low, high } = byOrigin[origin];
    const interval = t("spot-checks.range", { low: formatRate(low), high: formatRate(high) });
    return [t(`spot-checks.origin.${origin}`), formatCount(checked), formatCount(errors), formatRate(rate), interval];
  });
  const headers = ["origin", "checked", "errors", "rate", "interval"].map((name) => t(`spot-checks.column.${name}`));
  return table(t("spot-checks.by-origin"), headers, rows, [1, 2, 3, 4]);
}

/** @type {(project: any, errors: any[]) => HTMLElement} */
function errorTable(project, errors) {
  const hasForm = project.answer_shape === "form";
  const rows = errors.map(({ task, origin, reviewer, checked_at: at, questions = [] }) => [
    numberedLink(project, { id: task }),
    t(`spot-checks.origin.${origin}`),
    element("bdi", {}, reviewer),
    formatDateTime(at),
    ...(hasForm ? [formatList(questions.map((/** @type {string} */ name) => questionTitle(project, name)))] : []),
  ]);
  const headers = ["task", "origin", "reviewer", "date"].map((name) => t(`spot-checks.column.${name}`));
  if (hasForm) headers.push(t("spot-checks.column.questions"));
  return table(t("spot-checks.recent-errors"), headers, rows);
}
