import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatCount, formatDate, formatPercent } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { table } from "../ui/table.js";
import { checkVerdict, verdictOfVersion } from "../versions/verdict.js";
import { sectionHeading } from "./section.js";

const MAX_VERSIONS = 3;

/** The newest versions, each with its verdict and the latest export in each format. null if there are none. */
export function latestVersions(versions, jobs) {
  if (versions.length === 0) return null;
  return versions.slice(-MAX_VERSIONS).reverse().map((version) => {
    const own = jobs.filter((job) => job.version === version.name);
    const exports = own.filter((job) => job.kind === "export" && !["failed", "cancelled"].includes(job.state));
    return {
      version,
      verdict: verdictOfVersion(own, version),
      exports: exports.filter((job) => exports.find(({ format }) => format === job.format) === job),
    };
  });
}

export function versionsSection(project, rows) {
  const href = pageURL(project, "versions");
  const headers = ["version", "frozen", "examples", "quality", "exports"].map((name) => t(`progress.versions.${name}`));
  const cells = rows.map(({ version, verdict, exports }) => [
    element("a", { href }, version.name),
    element("span", { class: "muted nowrap" }, formatDate(version.created_at)),
    formatCount(version.examples - version.erased),
    element("a", { href: pageURL(project, "report", { version: version.name }) }, checkVerdict(verdict)),
    exports.map(exportName).join(", ") || "–",
  ]);
  return [
    sectionHeading("versions", t("nav.versions"), element("a", { href }, t("progress.versions.all"))),
    table(t("progress.versions.latest"), headers, cells, [2]),
  ];
}

function exportName({ format, state, progress }) {
  return state === "done" ? format : t("progress.versions.exporting", { format, share: formatPercent(progress) });
}
