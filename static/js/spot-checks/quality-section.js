import { element } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { showSection } from "../ui/section.js";
import { describeErrorRate, originTable } from "./error-rate.js";

/** Shows the result of the spot checks on the quality page. */
export async function showSpotChecks({ api, path, project }) {
  const { total, by_origin: byOrigin } = await api.get(`${path}/spot-checks`);
  const result = total
    ? [element("p", {}, describeErrorRate(total).join(" ")), originTable(byOrigin)]
    : element("p", { class: "muted" }, `${t("spot-checks.none-yet")} ${t("spot-checks.purpose")}`);
  const link = element("a", { href: pageURL(project, "spot-checks") }, t("adjudicate.done.spot-checks"));
  showSection("spot-checks", byOrigin, () => [
    element("h2", {}, t("page.spot-checks")),
    element("div", { class: "stack readable" }, result),
    mayOpen(project, "spot-checks") && element("p", {}, link),
  ]);
}
