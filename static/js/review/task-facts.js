// What the expert's pages say about a task and do with it, whatever the page.

import { metadataText } from "../answers/metadata.js";
import { byId, element } from "../dom.js";
import { formatSeconds } from "../i18n/format.js";
import { numberedLink } from "../tasks/task-numbers.js";

/** A task in the form that `Player` loads. */
export function playable(api, task) {
  const url = (file) => (task.chunk.text === null ? api.url(`/tasks/${task.id}/${file}`) : null);
  return { ...task, audio: url("audio"), peaks: url("peaks") };
}

/** Fills in the page's `#origin` and `#metadata`, and loads or hides its player. */
export function showTaskFacts({ api, project, player }, task) {
  const { chunk } = task;
  const position = chunk.start === null ? null : [" · ", formatSeconds(chunk.start)];
  byId("origin").replaceChildren(
    element("span", {}, numberedLink(project, task), " · ", element("bdi", {}, chunk.filename), position),
  );
  byId("metadata").textContent = metadataText(chunk);
  byId("metadata").hidden = byId("metadata").textContent === "";
  for (const id of ["tape", "controls"]) byId(id).hidden = chunk.text !== null;
  player.load(playable(api, task));
}

/** Shows a message in the page's `#problem`, or hides it. */
export function showProblem(message = "") {
  byId("problem").textContent = message;
  byId("problem").hidden = message === "";
}
