// What earlier repairs have left: the findings that are gone, and the tasks that are kept in one split.

import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { rowAction } from "../ui/row-action.js";
import { showSection } from "../ui/section.js";
import { verdict } from "../ui/status.js";
import { isAlarm, problemName } from "./checks.js";
import { releaseTies } from "./repairs.js";

/** @typedef {import("./repairs.js").Tie} Tie */

/**
 * Lists the findings of an earlier version that this one passes. A check that was skipped proves nothing.
 *
 * @param {any} page
 * @param {string} version this one's name
 * @param {Record<string, any> | undefined} earlier the job of that version's report
 * @param {Record<string, string>} verdicts this version's
 * @param {number} waiting the number of tasks that wait for answers or an expert
 */
export function showResolved({ project }, version, earlier, verdicts, waiting) {
  const gone = Object.keys(verdicts).filter((id) => isAlarm(earlier?.checks[id]) && verdicts[id] === "pass");
  const name = earlier?.version ?? "";
  showSection("resolved", gone.length > 0 ? [version, name, gone, waiting] : null, () => [
    element("h2", { id: "resolved-title" }, t("report.resolved", { name })),
    element("ul", {}, gone.map((id) => element("li", {}, verdict("pass", problemName(id))))),
    element("p", { class: "muted", hidden: waiting === 0 }, t("report.waiting", { count: waiting })),
    element("p", {}, element("a", { href: `${pageURL(project, "export")}#${version}` }, t("report.see-changes"))),
  ]);
}

/**
 * @param {any} page
 * @param {Tie[]} ties
 * @param {() => Promise<unknown>} onChange
 */
export function showTies(page, ties, onChange) {
  /** @param {string | null} finding one repair may have needed several ties */
  const entry = (finding) => {
    const own = ties.filter((tie) => tie.finding === finding);
    const count = own.reduce((sum, tie) => sum + tie.tasks, 0);
    const reason = problemName(finding?.split("/")[1] ?? "");
    const text = t("report.tie", { count, reason, date: formatDate(own[0].created_at) });
    const release = async () => {
      if (!(await confirmed(t("report.release.title"), [text, t("report.release.text")], t("report.release")))) return;
      await releaseTies(page, own);
      await onChange();
    };
    const button = page.may("curate") && rowAction(t("report.release"), `${t("report.release")}: ${text}`, release);
    return element("li", { class: "row" }, text, button);
  };
  showSection("ties", ties.length > 0 ? ties : null, () => [
    element("h2", { id: "ties-title" }, t("report.ties")),
    element("ul", {}, [...new Set(ties.map((tie) => tie.finding))].map(entry)),
  ]);
}
