import { byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";

/**
 * In a project that decides the doubted rows of the user's data set, shows the way back to the corrected files.
 *
 * @param {any} page
 */
export async function showOriginNotice({ api, session, project }) {
  if (!session.isAdmin || project.kind !== "classification") return;
  // The page is whole without the notice, and its own requests report a lost connection.
  const { checks } = await api.get("/data-checks").catch(() => ({ checks: [] }));
  const check = checks.find((/** @type {any} */ each) => each.project === project.id);
  if (!check) return;
  const link = element("a", { class: "button small", href: `/check?id=${check.id}` }, t("check.origin.link"));
  byId("notice").after(element("div", { class: "notice" }, element("p", {}, t("check.origin")), link));
}
