import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { line, sectionHeading, showSection } from "../ui/section.js";
import { verdictOfVersion } from "../versions/verdict.js";
import { verdictBesideExport } from "./report-line.js";

const MAX_VERSIONS = 3;

/** @type {(page: any) => Promise<void>} lists the newest versions, each with its verdict */
export async function showVersions({ api, path, project }) {
  /** @type {Record<string, any[]>[]} */
  const [{ versions }, { jobs }] = await Promise.all([api.get(`${path}/versions`), api.get(`${path}/version-jobs`)]);
  const rows = versions.slice(-MAX_VERSIONS).reverse().map((version) =>
    ({ ...version, verdict: verdictOfVersion(jobs.filter((job) => job.version === version.name), version) }));
  const all = element("a", { href: pageURL(project, "versions") }, t("progress.versions.all"));
  const lines = rows.map(({ name, created_at: time, examples, erased, verdict }) => {
    const report = element("a", { href: pageURL(project, "report", { version: name }) }, verdictBesideExport(verdict));
    return line(name, `${formatDate(time)} · ${t("start.rows", { count: examples - erased })}`, report);
  });
  showSection("latest", rows.length > 0 ? rows : null, () =>
    [sectionHeading("latest", t("nav.versions"), all), element("ul", { class: "lines" }, lines)]);
}
