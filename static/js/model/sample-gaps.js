// The drawn tasks that a sample or a version lacks, and what brings them back.

import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { line } from "../ui/section.js";

/** @typedef {{reason: string, count: number, tasks: number[]}} SampleGap */

/**
 * @param {any} project
 * @param {SampleGap[]} gaps
 */
export function gapList(project, gaps) {
  const lines = gaps.map(({ reason, count, tasks }) => {
    const text = tasks.length < count ? t("sample.show-first", { tasks: tasks.length }) : t("sample.show");
    return line(t(`sample.gap.${reason}`, { tasks: count }), t(`sample.remedy.${reason}`), taskLink(project, tasks, text));
  });
  return element("ul", { class: "lines" }, lines);
}

/**
 * @param {any} project
 * @param {number[]} tasks
 * @param {string} text
 */
export function taskLink(project, tasks, text) {
  return tasks.length > 0 && element("a", { class: "button small", href: pageURL(project, "tasks", { tasks: tasks.join(",") }) }, text);
}
