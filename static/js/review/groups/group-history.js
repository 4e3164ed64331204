import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { closeButton, openDialog } from "../../ui/dialog.js";
import { Notice } from "../../ui/notice.js";
import { recordEntry } from "../history-entry.js";
import { describeAct, undoAct } from "./group-acts.js";

/** @typedef {import("../../frame/project-page.js").ProjectPage} Page */

/** @type {(page: Page, inbox: import("../inbox.js").Inbox) => Promise<void>} lists everybody's latest actions */
export async function openGroupHistory(page, inbox) {
  const { api, path, project } = page;
  const notice = new Notice();
  const list = element("ol", { class: "decisions" });
  const dialog = openDialog(t("groups.history"), notice.element, list, closeButton());
  const entry = (/** @type {any} */ act) => {
    const undo = async () => {
      if (!(await notice.attempt(() => undoAct(page, act)))) return;
      dialog.close();
      await inbox.reopenUndone({ kind: "group", id: act.group });
    };
    return recordEntry(project, [element("bdi", {}, act.expert), " · ", describeAct(project, act)], act, undo);
  };
  await notice.attempt(async () => {
    const { acts } = await api.get(`${path}/group-acts?limit=20`);
    list.append(...acts.map(entry));
    if (acts.length === 0) list.replaceWith(element("p", { class: "muted" }, t("review.history.none")));
  });
}
