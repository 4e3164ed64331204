import { shapeOf } from "../answers/shapes.js";
import { actionButton, element, flexRow, stack, tightStack, whenVisible } from "../dom.js";
import { FieldsView } from "../fields/fields-view.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { editCut } from "../player/cut-editor.js";
import { Player } from "../player/player.js";
import { numberedLink } from "../tasks/task-numbers.js";
import { said } from "../ui/said.js";
import { conversation } from "./conversation.js";

/**
 * A flag in the experts' list: the task's content, what can be done about it, and the conversation.
 *
 * @param {ProjectPage} page
 * @param {() => void} onToggle resolves or reopens the flag
 * @param {() => void} onDiscard discards its task
 */
export function flagEntry(flag, { api, path, project }, onToggle, onDiscard) {
  const { task } = flag;
  const isOpen = flag.resolved_at === null;
  const withholds = isOpen && flag.reason === "private";
  const byline = t("flags.by", { name: flag.author, time: formatDateTime(flag.created_at) });
  const moveCut = async () => (await editCut(api, project, task)) && onToggle();
  return element(
    "article",
    { class: "flag" },
    stack(
      tightStack(
        element("h2", { tabindex: -1 }, t(`flags.reason.${flag.reason}`)),
        element("p", { class: "note muted" }, byline),
      ),
      task.audio && recording(api, task),
      shapeOf(project).hasQuestions
        ? new FieldsView(api, project.form, { ...task, swapped: false, order: undefined }).element
        : !task.audio && said(task.chunk.text, { tag: "p" }),
      withholds && element("p", { class: "notice warn" }, t("flags.withheld")),
      flexRow(
        withholds && actionButton("button", t("flags.discard"), onDiscard),
        actionButton("button", withholds ? t("flags.release") : isOpen ? t("flags.resolve") : t("flags.reopen"), onToggle),
        isOpen && task.audio !== null && flag.reason === "cut" && actionButton("button", t("flags.move-cut"), moveCut),
        numberedLink(project, task),
      ),
    ),
    conversation(flag, { api, path, mayShare: true }),
  );
}

/** A player that downloads its recording once it is scrolled into view. */
function recording(api, task) {
  const tape = element("div", { class: "flag-tape" });
  const controls = element("div");
  whenVisible(tape, () => new Player(api, { tape, controls }, { compact: true, keys: false, autoplay: false }).load(task));
  return [tape, controls];
}
