// The labeling page. It builds the player, the answer input and the shortcuts, and `Workspace` runs the tasks.

import { ChoiceAnswer } from "./annotate/choice-answer.js";
import { Drafts } from "./annotate/drafts.js";
import { Lease } from "./annotate/lease.js";
import { Player } from "./annotate/player.js";
import { Shortcuts } from "./annotate/shortcuts.js";
import { TaskPoller } from "./annotate/task-poller.js";
import { TranscriptAnswer } from "./annotate/transcript-answer.js";
import { Workspace } from "./annotate/workspace.js";
import { labelChoices } from "./answers/kinds.js";
import { answerWidget } from "./answers/shapes.js";
import { byId, projectIdFromURL } from "./dom.js";
import { showMarkdown } from "./ui/markdown.js";
import { Notice } from "./ui/notice.js";
import { Session } from "./frame/session.js";

const { api, user } = await Session.open();
const notice = new Notice(byId("notice"));
await start();

async function start() {
  notice.clear();
  let project, progress;
  try {
    const path = `/projects/${encodeURIComponent(projectIdFromURL())}`;
    [project, progress] = await Promise.all([api.get(path), api.get(`${path}/progress`)]);
  } catch (error) {
    byId("loading").hidden = true;
    return notice.show("bad", error.message, [{ label: "Try again", onClick: start }]);
  }
  present(project);
  const player = new Player(api);
  const onChange = (answer) => workspace.saveDraft(answer);
  const answer = makeAnswer(project, onChange);
  const workspace = new Workspace({
    api,
    project,
    answer,
    player,
    notice,
    lease: new Lease(api),
    drafts: new Drafts(user.id),
    poller: new TaskPoller(),
    count: progress.mine,
  });
  bindControls(workspace, player, answer);
  await workspace.next();
}

function makeAnswer(project, onChange) {
  const container = byId("parts-answer");
  const widget = answerWidget(project, { container, onChange });
  if (widget) {
    container.hidden = false;
    return widget;
  }
  return project.answer_shape === "label"
    ? new ChoiceAnswer({ labels: labelChoices(project), onChange })
    : new TranscriptAnswer({ onChange });
}

function present(project) {
  document.title = `${project.name} · Quorum`;
  byId("project-name").textContent = project.name;
  byId("guidelines").hidden = project.guidelines.trim() === "";
  showMarkdown(byId("guidelines-text"), project.guidelines_html);
  byId("digit-row").hidden = project.answer_shape === "text";
  byId("mark-row").hidden = project.answer_shape !== "spans";
}

function bindControls(workspace, player, answer) {
  const askToSkip = () => workspace.isReady && byId("skip-dialog").showModal();
  const help = () => byId("help").showModal();
  new Shortcuts({
    play: () => player.toggle(),
    skip: (direction) => player.skip(direction),
    speed: (direction) => player.changeSpeed(direction),
    loop: () => player.toggleLoop(),
    submit: () => workspace.submit(),
    skipTask: askToSkip,
    help,
    guidelines: () => (byId("guidelines").open = !byId("guidelines").open),
    digit: (key) => answer.press?.(key),
  });
  byId("answer-form").addEventListener("submit", (event) => {
    event.preventDefault();
    workspace.submit();
  });
  byId("skip").addEventListener("click", askToSkip);
  byId("show-help").addEventListener("click", help);
  byId("skip-dialog").addEventListener("close", () => {
    if (byId("skip-dialog").returnValue === "skip") workspace.skip();
    else answer.focus();
    byId("skip-dialog").returnValue = "";
  });
  byId("help").addEventListener("close", () => answer.focus());
}
