// The page on which an expert decides contested tasks, whose annotators did not agree.

import { AdjudicationQueue } from "./adjudicate/adjudication-queue.js";
import { AnswerList } from "./adjudicate/answer-list.js";
import { DecisionForm } from "./adjudicate/decision-form.js";
import { WordPicker } from "./adjudicate/word-picker.js";
import { byId } from "./dom.js";
import { showMarkdown } from "./ui/markdown.js";
import { openProjectPage } from "./frame/project-page.js";

const PAGE = { title: "Contested tasks", permission: "adjudicate", fallbackPage: "annotate" };

await openProjectPage(PAGE, async ({ api, project, notice }) => {
  byId("guidelines").hidden = project.guidelines.trim() === "";
  showMarkdown(byId("guidelines-text"), project.guidelines_html);
  const answers = new AnswerList((annotation) => decision.useAnswer(annotation));
  const decision = new DecisionForm(project, answers);
  const picker = new WordPicker((text) => decision.useText(text));
  const queue = new AdjudicationQueue({ api, project, picker, answers, decision, notice });
  bindControls(queue, answers, decision);
  await queue.start();
});

function bindControls(queue, answers, decision) {
  const openDialog = (dialog) => queue.isReady && byId(dialog).showModal();
  const actions = {
    m: () => openDialog("more-dialog"),
    x: () => openDialog("discard-dialog"),
    n: () => queue.isReady && queue.next(),
    u: () => queue.undo(),
    e: () => decision.edit(),
    p: toggleAudio,
    "?": () => byId("help").showModal(),
  };
  byId("decision").addEventListener("submit", (event) => {
    event.preventDefault();
    queue.decide();
  });
  byId("more").addEventListener("click", actions.m);
  byId("discard").addEventListener("click", actions.x);
  byId("later").addEventListener("click", actions.n);
  byId("again").addEventListener("click", () => queue.start());
  byId("show-help").addEventListener("click", actions["?"]);
  onChoice("more-dialog", "more", () => queue.askMore(byId("votes").valueAsNumber || null));
  onChoice("discard-dialog", "discard", () => queue.discard());
  document.addEventListener("keydown", (event) => {
    if (event.isComposing || document.querySelector("dialog[open]")) return;
    if (event.ctrlKey && event.key === "Enter") return run(event, () => queue.decide());
    if (event.ctrlKey && event.key === " ") return run(event, toggleAudio);
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    if (event.target.matches("textarea, select, input:not([type='radio'], [type='checkbox'])")) return;
    const action = actions[event.key.toLowerCase()];
    if (action) return run(event, action);
    // Inside the label's own input (`#parts`), a digit edits the label. Otherwise it picks an annotator's answer.
    if (/^[0-9]$/.test(event.key) && event.target.closest("#parts") && decision.press(event.key)) {
      return event.preventDefault();
    }
    if (/^[1-9]$/.test(event.key)) run(event, () => answers.choose(Number(event.key) - 1));
  });
}

function run(event, action) {
  event.preventDefault();
  action();
}

/** Calls `handler` whenever the dialog `id` is closed by the button with this `value`. */
function onChoice(id, value, handler) {
  const dialog = byId(id);
  dialog.addEventListener("close", () => {
    if (dialog.returnValue === value) handler();
    dialog.returnValue = "";
  });
}

function toggleAudio() {
  const audio = byId("audio");
  if (audio.hidden) return;
  if (audio.paused) audio.play().catch(() => {});
  else audio.pause();
}
