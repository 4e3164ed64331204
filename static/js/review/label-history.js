import { answerText } from "../answers/shapes.js";
import { element, tightStack } from "../dom.js";
import { t, tNodes } from "../i18n/messages.js";
import { Notice } from "../ui/notice.js";
import { said } from "../ui/said.js";
import { showToast } from "../ui/toast.js";
import { describeDecision, historyEntry, undoButton } from "./history-entry.js";

/**
 * An element that loads and lists how a task got its label, newest first. Experts can undo decisions there.
 *
 * @param {object} task an item of `GET /projects/:project/tasks`
 * @param {{onChange?: () => void}} [options] `onChange` is called after an undo
 */
export function labelHistory(api, project, task, { onChange = () => {} } = {}) {
  const notice = new Notice();
  const content = element("div", { tabindex: -1 });

  async function load() {
    await notice.loading(async () => {
      const entries = entriesOf(await api.get(`/tasks/${task.id}/decisions`), project, task, undo);
      content.replaceChildren(
        entries.length === 0
          ? element("p", { class: "muted" }, t("review.history.none"))
          : element("ol", { class: "decisions", "aria-label": t("review.history.title") }, entries),
      );
    });
  }

  async function undo(decision) {
    if (!(await notice.attempt(() => api.delete(`/adjudications/${decision.id}`)))) return;
    showToast(t("review.history.undo-done"));
    await load();
    content.focus();
    onChange();
  }

  load();
  return tightStack(notice.element, content);
}

function entriesOf({ label, decisions, spot_check: check }, project, { chunk }, undo) {
  const mayUndo = project.permissions.includes("adjudicate") && !project.archived_at;
  const entries = decisions.map(({ decision, replaces, undone_by: name, can_undo: canUndo }) => ({
    ...decision,
    sentence: describeDecision(project, decision, { chunk, replaces }),
    at: decision.created_at,
    undone: name !== null && t("review.history.undone-by", { name }),
    action: mayUndo && canUndo && undoButton(() => undo(decision)),
  }));
  const first = decisions.find(({ replaces, undone_by: name }) => replaces && name === null)?.replaces ?? label;
  if (first && first.origin !== "expert") {
    const values = { label: said(answerText(project, first.label, chunk)) };
    entries.unshift({ sentence: tNodes(`review.history.origin.${first.origin}`, values), at: first.decided_at });
  }
  if (check) {
    const key = check.is_error ? "review.history.check-failed" : "review.history.check-passed";
    entries.push({ sentence: [t(key, { name: check.reviewer })], at: check.checked_at });
  }
  return entries
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
    .reverse()
    .map((entry) => historyEntry(entry.sentence, entry));
}
