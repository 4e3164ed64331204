// The annotator's desk. This file builds its parts and binds the keys, and `Desk` runs the tasks.

import { showBar } from "./annotate/bar.js";
import { Desk } from "./annotate/desk.js";
import { Drafts } from "./annotate/drafts.js";
import { reloadWhenFormChanges } from "./annotate/form-changes.js";
import { AnswerHistory } from "./annotate/history.js";
import { LateSuggestions } from "./annotate/late-suggestions.js";
import { NoTaskView } from "./annotate/no-task-view.js";
import { OutboxView } from "./annotate/outbox-view.js";
import { Outbox } from "./annotate/outbox.js";
import { MAX_TASKS, TaskQueue } from "./annotate/task-queue.js";
import { TasksLeft } from "./annotate/tasks-left.js";
import { TaskView } from "./annotate/task-view.js";
import { offerWhisper } from "./annotate/whisper-offer.js";
import { AnswerInput } from "./answers/input.js";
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
import { Player } from "./player/player.js";
import { TextContext } from "./player/text-context.js";

const SILENCE = "[silence]";

const path = `/projects/${encodeURIComponent(projectIdFromURL())}`;
const { session, loading } = await Session.openWith(path);
const { api, user, notice } = session;
const project = await loading.catch((error) => notice.showError(error, () => location.reload()));
if (project && !mayOpen(project, "annotate")) location.replace(pageURL(project, "progress"));
else if (project) start();

function start() {
  usePreferencesOf(user);
  showBar(session, project);
  const drafts = new Drafts(user.id);
  const outbox = new Outbox(session, { take: (entry) => (entry.project === project.id ? MAX_TASKS : 0) });
  const queue = new TaskQueue({ api, project, outbox, drafts });
  const history = new AnswerHistory({ api, project, outbox });
  const player = new Player(api, { tape: byId("tape"), controls: byId("player") }, { context: true });
  const textContext = new TextContext(api, byId("text-context"));
  const flags = new DeskFlags({ api, path, user, textContext, container: byId("flags") });
  const input = new AnswerInput(project, {
    api,
    player,
    container: byId("answer"),
    docks: true,
    onChange: (answer) => desk.saveDraft(answer),
    onSubmit: () => desk.submit(),
  });
  const taskView = new TaskView({ project, player, textContext, input, flags });
  const noTaskView = new NoTaskView(api, project, () => outbox.flush());
  const suggestions = new LateSuggestions(api);
  const tasksLeft = new TasksLeft({ api, path, outbox, queue, history });
  const desk = new Desk({
    project, outbox, queue, history, drafts, suggestions, input, player, notice, taskView, noTaskView, tasksLeft,
  });
  new OutboxView(project, outbox, history);
  reloadWhenFormChanges({ api, project, outbox, queue });
  bindActions(desk, flags, input);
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

function bindActions(desk, flags, input) {
  const hasTask = () => desk.task !== null;
  // Hints avoid the keys that the input takes for itself.
  const hasOwnUndo = project.form.questions.some(({ kind }) => kind === "transcription" || kind === "segments");
  const avoided = [shapeOf(project).ownKey, ...(hasOwnUndo ? UNDO_KEYS : [])].join(" ");
  const bindButton = (action, handler, when) => {
    byId(action).append(keyHint(action, avoided));
    byId(action).addEventListener("click", (event) => {
      event.preventDefault();
      handler();
    });
    bindKey(action, ({ key }) => handler(key), { when });
  };
  bindButton("submit", () => desk.submit(), () => desk.isEditable);
  bindButton("skip", (key) => (key === "Escape" ? desk.escape() : desk.skip()), hasTask);
  bindButton("flag", () => flagTask(desk, flags, input), hasTask);
  bindButton("undo", () => desk.undo());
  bindKey("shortcuts", () => openShortcuts());
  if (shapeOf(project).isTranscript) bindButton("silence", () => submitSilence(desk, input), () => desk.isEditable);
  bindKey("history", () => desk.openPrevious());
}

/** Does not replace what the user has typed, because a slip of the finger would lose it. */
function submitSilence(desk, input) {
  if (["", SILENCE, desk.task.suggestion].includes(input.value) || desk.isCorrecting) desk.submit(SILENCE);
  else desk.showProblem(t("desk.silence-not-empty"));
}

async function flagTask(desk, flags, input) {
  const { task } = desk;
  const flag = await flags.open();
  if (flag?.reason === "cut" && task.audio && (await editCut(api, project, task))) desk.followMovedCut();
  else if (flag && flag.reason !== "question" && desk.task === task) desk.skip({ isFlagged: true });
  else input.focus();
}
