import { returnAnswer } from "../../annotate/return-answer.js";
import { answerText } from "../../answers/shapes.js";
import { answerGroups } from "../../answers/votes/answer-groups.js";
import { actionButton } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { closeButton, openDialog } from "../../ui/dialog.js";

/**
 * The entry of ⋯ that lists a task's answers with their authors, to send one of them back.
 *
 * @param {{api: any, project: any}} page
 * @param {() => any} currentTask
 * @param {() => void} onSent
 * @returns {import("../../task-screen/action-row.js").Command}
 */
export function sendBackCommand({ api, project }, currentTask, onSent) {
  const run = () => {
    const send = async (/** @type {any} */ annotation) => {
      dialog.close();
      if (await returnAnswer(api, project, annotation)) onSent();
    };
    const actions = (/** @type {any} */ annotation) => {
      const title = t("review.return-to", { name: annotation.annotator });
      return actionButton("button quiet small", t("review.return"), () => send(annotation), { title });
    };
    const answers = answerGroups(project, currentTask(), { describe: answerText, showNames: true, actions });
    const dialog = openDialog(t("review.return-one"), answers, closeButton());
  };
  const when = () => currentTask().annotations.length > 0;
  return { id: "send-back", look: "menu", label: t("review.return-one"), run, when };
}
