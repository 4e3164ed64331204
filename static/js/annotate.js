// The annotator's desk. This file builds its parts and binds the keys, and `Desk` runs the tasks.

import { showBar } from "./annotate/bar.js";
import { CaptionProgress, chosenCaptions } from "./annotate/caption-progress.js";
import { Desk } from "./annotate/desk.js";
import { Drafts } from "./annotate/drafts.js";
import { reloadWhenFormChanges } from "./annotate/form-changes.js";
import { AnswerHistory } from "./annotate/history.js";
import { LateSuggestions } from "./annotate/late-suggestions.js";
import { NoTaskView } from "./annotate/no-task-view.js";
import { OutboxView } from "./annotate/outbox-view.js";
import { Outbox } from "./annotate/outbox.js";
import { cameForSample, SampleProgress } from "./annotate/sample-progress.js";
import { MAX_TASKS, TaskQueue } from "./annotate/task-queue.js";
import { TasksLeft } from "./annotate/tasks-left.js";
import { TaskView } from "./annotate/task-view.js";
import { offerWhisper } from "./annotate/whisper-offer.js";
import { shapeOf } from "./answers/shapes.js";
import { byId, projectIdFromURL } from "./dom.js";
import { DeskFlags } from "./flags/desk-flags.js";
import { mayOpen, pageURL } from "./frame/project-nav.js";
import { Session } from "./frame/session.js";
import { t } from "./i18n/messages.js";
import { UNDO_KEYS } from "./keys/actions.js";
import { bindKey, keyHint, openShortcuts } from "./keys/keys.js";
import { usePreferencesOf } from "./keys/preferences.js";
import { editCut } from "./player/cut-editor.js";
import { redirect } from "./readiness.js";

const path = `/projects/${encodeURIComponent(projectIdFromURL())}`;
const { session, loading } = await Session.openWith(path);
const { api, user, notice } = session;
const project = await loading.catch((error) => notice.showError(error, () => location.reload()));
if (project && !mayOpen(project, "annotate")) redirect(pageURL(project, "progress"));
else if (project) start();

function start() {
  usePreferencesOf(user);
  showBar(session, project);
  const drafts = new Drafts(user.id);
  const captions = chosenCaptions(project);
  // The tasks that come with an answer are of any file.
  const outbox = new Outbox(session, { take: (entry) => (entry.project === project.id && !captions ? MAX_TASKS : 0) });
  const queue = new TaskQueue({ api, project, outbox, drafts, captions });
  const history = new AnswerHistory({ api, project, outbox });
  const taskView = new TaskView({ api, project }, screenOptions(() => desk));
  const { input, player, textContext } = taskView.screen;
  const flags = new DeskFlags({ api, path, user, textContext, container: byId("flags") });
  const captionProgress = captions && new CaptionProgress({ api, project, outbox, queue, captions });
  taskView.onShow = (task) => {
    flags.show(task);
    captionProgress?.follow(task);
  };
  const noTaskView = new NoTaskView({ api, project, user, captions }, () => outbox.flush());
  const suggestions = new LateSuggestions(api);
  const tasksLeft = cameForSample(project)
    ? new SampleProgress({ api, project, outbox, queue })
    : new TasksLeft({ api, project, outbox, queue, history });
  const desk = new Desk({
    project, outbox, queue, history, drafts, suggestions, input, player, notice, taskView, noTaskView, tasksLeft,
  });
  new OutboxView(project, outbox, history);
  reloadWhenFormChanges({ api, project, outbox, queue });
  bindBarKeys(desk, flags, input);
  synchronize(outbox, queue, history);
  // Logging out deletes the drafts.
  session.beforeLogOut = () => queue.release({ keepsDrafted: false });
  noTaskView.showLoading();
  outbox.flush();
  offerWhisper(api, project);
}

/** Asks the server for its view once the outbox is empty, unless the response to an answer has just provided it. */
function synchronize(outbox, queue, history) {
  let isCurrent = false;
  let wasRefused = false;
  outbox.addEventListener("sent", ({ detail }) => (isCurrent = Boolean(detail.result?.served)));
  outbox.addEventListener("refused", () => (wasRefused = true));
  outbox.addEventListener("drained", () => {
    const isStale = !isCurrent || wasRefused;
    if (isStale || queue.tasks.length === 0) queue.refresh();
    if (isStale || !history.isLoaded) history.refresh();
    isCurrent = wasRefused = false;
  });
}

/** @param {() => Desk} desk is built after the screen */
function screenOptions(desk) {
  const submit = () => desk().submit();
  const skip = (key) => (key === "Escape" ? desk().escape() : desk().skip());
  const isEditable = () => desk().isEditable;
  const silence = { id: "silence", look: "quiet", label: t("desk.silence"), run: () => desk().submitSilence() };
  return {
    input: { onChange: (answer) => desk().saveDraft(answer), onSubmit: submit },
    commands: [
      { id: "submit", action: "submit", look: "primary", label: t("desk.submit"), run: submit, when: isEditable },
      { id: "skip", action: "skip", look: "quiet", label: t("desk.skip"), run: skip },
      { ...silence, action: shapeOf(project).isTranscript ? "silence" : undefined, when: isEditable },
    ],
    avoidedKeys: shapeOf(project).ownKey ?? "",
  };
}

function bindBarKeys(desk, flags, input) {
  // The hint avoids the keys that the input takes for itself.
  const hasOwnUndo = project.form.questions.some(({ kind }) => kind === "transcription" || kind === "segments");
  const bindButton = (action, handler, when) => {
    byId(action).append(keyHint(action, hasOwnUndo ? UNDO_KEYS.join(" ") : ""));
    byId(action).addEventListener("click", handler);
    bindKey(action, handler, { when });
  };
  bindButton("flag", () => flagTask(desk, flags, input), () => desk.task !== null);
  bindButton("undo", () => desk.undo());
  bindKey("shortcuts", () => openShortcuts());
  bindKey("history", () => desk.openPrevious());
}

async function flagTask(desk, flags, input) {
  const { task } = desk;
  const flag = await flags.open();
  if (flag?.reason === "cut" && task.audio && (await editCut(api, project, task))) desk.followMovedCut();
  else if (flag && flag.reason !== "question" && desk.task === task) desk.skip({ isFlagged: true });
  else input.focus();
}
