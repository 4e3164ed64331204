// The page on which an expert decides contested tasks, whose annotators did not agree.

import { Adjudication } from "./adjudicate/adjudication.js";
import { openOwnDecisions } from "./review/inbox/own-decisions.js";
import { shapeOf } from "./answers/shapes.js";
import { byId, element } from "./dom.js";
import { showHeader } from "./frame/header.js";
import { pageURL } from "./frame/project-nav.js";
import { openProjectPage } from "./frame/project-page.js";
import { t } from "./i18n/messages.js";
import { bindKey, keyHint, openShortcuts } from "./keys/keys.js";
import { usePreferencesOf } from "./keys/preferences.js";
import { bindCommands, openGuidelines } from "./review/commands.js";
import { contestedTasks } from "./review/contested-tasks.js";

await openProjectPage("adjudicate", async (page) => {
  const { project, session } = page;
  usePreferencesOf(session.user);
  showBar(project);
  const query = new URLSearchParams(location.search);
  const filter = Object.fromEntries(query);
  const list = () => contestedTasks(page, filter, { withAnswers: query.has("question") });
  const adjudication = new Adjudication(page, filter.question || filter.annotator ? list : null);
  bindCommands({
    submit: () => adjudication.decide(),
    "ask-more": () => adjudication.askMore(),
    skip: () => adjudication.skip(),
    discard: () => adjudication.discard(),
    guidelines: () => openGuidelines(project),
    shortcuts: openShortcuts,
  }, shapeOf(project).ownKey);
  byId("edit").append(keyHint("comment"));
  byId("edit").addEventListener("click", () => adjudication.edit());
  bindKey("undo", () => adjudication.undoLast());
  const openDecisions = () => openOwnDecisions(page, (decision) => adjudication.undo(decision));
  byId("own-decisions").addEventListener("click", openDecisions);
  bindKey("history", openDecisions, { name: t("adjudicate.own-decisions") });
  byId("reasons").addEventListener("submit", (event) => {
    event.preventDefault();
    adjudication.decide();
  });
  await adjudication.start(Number(query.get("task")));
});

/** Replaces the side navigation with a bar, so that the recording gets the whole width. */
function showBar(project) {
  const button = (id, text, hidden = false) =>
    element("button", { class: "button quiet", type: "button", id, hidden }, text);
  showHeader(
    element("a", { class: "project-name", href: pageURL(project, "progress"), dir: "auto" }, project.name),
    document.querySelector(".subnav"),
    element("p", { class: "note muted number", id: "remaining" }),
    element(
      "div",
      { class: "row push" },
      button("own-decisions", t("adjudicate.own-decisions")),
      button("guidelines", t("review.guidelines"), project.guidelines.trim() === ""),
      button("shortcuts", t("review.shortcuts")),
    ),
  );
}
