import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { describeDecision, recordEntry } from "../history-entry.js";
import { numberedLink } from "../../tasks/task-numbers.js";
import { closeButton, openDialog } from "../../ui/dialog.js";
import { Notice } from "../../ui/notice.js";

/**
 * Lists the reviewer's latest decisions in a dialog.
 *
 * @param {import("../../frame/project-page.js").ProjectPage} page
 * @param {(decision: any) => Promise<void>} undo
 */
export async function openOwnDecisions({ api, project, path }, undo) {
  const notice = new Notice();
  const list = element("ol", { class: "decisions" });
  const dialog = openDialog(t("adjudicate.own-decisions"), notice.element, list, closeButton());
  const entry = async (/** @type {any} */ decision) => {
    // Without its text, a decision can still be listed and undone.
    const task = await api.get(`/tasks/${decision.task}`).catch(() => null);
    const onUndo = () => undo(decision).then(() => dialog.close(), (error) => notice.showError(error));
    const link = numberedLink(project, { id: decision.task });
    return recordEntry(project, [link, " · ", describeDecision(project, decision, { chunk: task?.chunk })], decision, onUndo);
  };
  await notice.attempt(async () => {
    const { adjudications } = await api.get(`${path}/adjudications?limit=20`);
    list.append(...await Promise.all(adjudications.map(entry)));
    if (adjudications.length === 0) list.replaceWith(element("p", { class: "muted" }, t("review.history.none")));
  });
}
