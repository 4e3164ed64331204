import { element, renderIfChanged } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { describeErrorRate, originTable } from "./error-rate.js";

/** The result of the spot checks, as a view of the quality page. */
export class SpotCheckSection {
  #page;
  #content = element("div", { class: "stack readable" });

  /** @param {ProjectPage} page */
  constructor(page, container) {
    this.#page = page;
    const href = pageURL(page.project, "spot-checks");
    container.append(element("h2", {}, t("page.spot-checks")), this.#content);
    if (!mayOpen(page.project, "spot-checks")) return;
    container.append(element("p", {}, element("a", { href }, t("adjudicate.done.spot-checks"))));
  }

  async load() {
    const { total, by_origin: byOrigin } = await this.#page.api.get(`${this.#page.path}/spot-checks`);
    renderIfChanged(this.#content, byOrigin, () =>
      total
        ? [element("p", {}, describeErrorRate(total).join(" ")), originTable(byOrigin)]
        : element("p", { class: "muted" }, `${t("spot-checks.none-yet")} ${t("spot-checks.purpose")}`),
    );
    return false;
  }
}
