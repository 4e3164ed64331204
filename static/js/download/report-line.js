import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { checkVerdict, failureMessage, isActive, verdictOfVersion } from "../versions/verdict.js";

/**
 * Says what the checks of a version found, with a link to its report.
 *
 * @param {{id: number}} project
 * @param {Record<string, any>} report the job that measures the version
 * @param {Record<string, any>[]} jobs all jobs of the version
 * @returns {Node[]}
 */
export function reportLine(project, report, jobs) {
  const title = element("strong", {}, t("report.name"));
  if (isActive(report)) return [title, element("span", { class: "muted" }, t("download.checking"))];
  if (report.state !== "done") return [title, failureMessage(report.failure)];
  const href = pageURL(project, "report", { version: report.version });
  return [title, checkVerdict(verdictOfVersion(jobs)), element("a", { href }, t("report.open"))];
}
