import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { askForMoreAnswers } from "../review/ask-more.js";
import { askForLabel } from "../review/correct-label.js";
import { withAction } from "../ui/row-action.js";
import { actOnTasks } from "./task-actions.js";

/**
 * @typedef {object} Target
 * @property {{tasks: number[]} | {filter: object}} selection
 * @property {number} count
 * @property {any} [row] an item of the task search, if there is only one task
 */

/**
 * A button for each action on tasks.
 *
 * @param {import("../frame/project-page.js").ProjectPage & {project: any}} page
 * @param {() => Target} target returns the tasks to act on
 * @param {(action: import("./task-actions.js").TaskAction) => void} onChange
 */
export function actionButtons(page, target, onChange) {
  /** @typedef {(request: import("./task-actions.js").ActionRequest) => Promise<unknown>} Act */
  /** @type {(text: string, run: (act: Act, target: Target) => Promise<unknown>, className?: string) => HTMLElement} */
  function button(text, run, className = "button") {
    const act = () => {
      // The table may be refreshed while a dialog is open.
      const chosen = target();
      return run((request) => actOnTasks(page, { ...chosen.selection, ...request }, onChange), chosen);
    };
    const control = element("button", { class: className, type: "button" }, text);
    return withAction(control, act, (error) => page.notice.showError(error));
  }

  const setLabel = button(t("tasks.action.label"), async (act, chosen) => {
    const title = t("tasks.action.label-title", { count: chosen.count });
    const texts = { title, hint: t("tasks.action.label-hint"), action: t("tasks.action.label") };
    return askForLabel(page, chosen.row, texts, async (label) => void (await act({ action: "label", label })));
  });
  // Where one answer settles a task, there is no number of people to ask about.
  const askMore = button(t("adjudicate.ask-more"), (act, { count }) => {
    const send = (/** @type {number | undefined} */ votes) => act({ action: "more_votes", votes });
    return page.project.policy === "1/1" ? send(undefined) : askForMoreAnswers(send, t("tasks.ask-more", { count }));
  });
  return {
    setLabel,
    askMore,
    reopen: button(t("tasks.action.reopen"), (act) => act({ action: "reopen" })),
    serveAgain: button(t("tasks.action.serve-again"), (act) => act({ action: "serve_again" })),
    discard: button(t("adjudicate.discard"), (act) => act({ action: "discard" }), "button quiet danger"),
  };
}
