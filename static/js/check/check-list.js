import { element, whenVisible } from "../dom.js";
import { formatDate, formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { line, sectionHeading, showSection } from "../ui/section.js";
import { pathOf } from "./file-names.js";
import { showCheckVerdict } from "./verdict.js";

/** @type {(api: any) => Promise<void>} lists the datasets that the user has checked, each with its verdict */
export async function showChecks(api) {
  const { checks } = await api.get("/data-checks");
  const entry = (/** @type {any} */ { id, files, unread, changed_at: time, project, state, outcome }) => {
    const verdict = element("p", { class: "check-verdict" }, !outcome && t(`check.state.${state}`));
    // The check's own page says why a report cannot be loaded.
    if (outcome) whenVisible(verdict, () => loadReport(api, id).then((report) => showCheckVerdict(verdict, report), () => {}));
    const link = element("a", { href: `/check?id=${id}` }, fileNames([...files.map(pathOf), ...(files.length > 0 ? [] : unread)]));
    return line(link, [formatDate(time), project && ` · ${t("check.with-people")}`], verdict);
  };
  showSection("earlier", checks.length > 0 ? checks : null, () =>
    [sectionHeading("earlier", t("check.earlier")), element("ul", { class: "lines" }, checks.map(entry))]);
}

/** @type {(api: any, id: number) => Promise<any>} changes from a baseline count as checks */
export async function loadReport(api, id) {
  const report = await api.get(`/data-checks/${id}/results/report.json`);
  report.checks.push(...(report.comparison?.changes ?? []));
  return report;
}

/** @param {string[]} paths a folder stands for its files */
function fileNames(paths) {
  return paths.length > 0 ? formatList([...new Set(paths.map((path) => path.split("/")[0]))]) : t("check.no-files");
}
