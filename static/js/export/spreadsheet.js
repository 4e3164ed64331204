// Downloads the labeled table, and says what its type of file has changed.

import { actionButton, element, saveFile } from "../dom.js";
import { t } from "../i18n/messages.js";

/** @typedef {import("../frame/project-page.js").ProjectPage} ProjectPage */

/** @type {(page: ProjectPage, fileType: string) => void} the type is "csv" or "xlsx" */
export function saveSpreadsheet({ api, path, project }, fileType) {
  // Excel splits a CSV file at semicolons where numbers have a decimal comma.
  const separator = new Intl.NumberFormat(navigator.language).format(0.5).includes(",") ? "semicolon" : "comma";
  const query = fileType === "xlsx" ? "format=xlsx" : `format=table&separator=${separator}`;
  saveFile(api.url(`${path}/task-search/download?${query}`), `${project.name}.${fileType}`);
}

/**
 * A notice that offers the other type of file, or null if every text is unchanged.
 *
 * @type {(page: ProjectPage, fileType: string, summary: {escaped_texts: number, long_texts: number}) => HTMLElement | null}
 */
export function changedTextsNotice(page, fileType, summary) {
  const count = fileType === "xlsx" ? summary.long_texts : summary.escaped_texts;
  if (count === 0) return null;
  const other = fileType === "xlsx" ? "csv" : "xlsx";
  const saveOther = () => {
    saveSpreadsheet(page, other);
    if (!notice.nextElementSibling) notice.after(changedTextsNotice(page, other, summary) ?? "");
  };
  const notice = element(
    "div",
    { class: "notice warn", role: "status" },
    element("p", {}, t(`download.changed.${fileType}`, { count })),
    actionButton("button small", t(`download.save-as.${other}`), saveOther),
  );
  return notice;
}
