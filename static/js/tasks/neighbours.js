import { answerText } from "../answers/shapes.js";
import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";
import { section } from "./task-details.js";

/**
 * The settled labels of the chunks before and after a recording's. They come from the task search, which shows no
 * answers to a task that the reader could still be asked.
 *
 * @returns {Promise<(string | null)[]>} the label before and the label after
 */
export function loadNeighbours({ api, path, project }, { id, chunk }) {
  const label = async (step) => {
    if (chunk.start === null || chunk.ordinal + step < 0) return null;
    // The tasks of a recording are numbered in order. The task can be read without them, so a failure is no error.
    const query = new URLSearchParams({ q: `#${id + step}`, source: chunk.source, state: "settled", limit: 1 });
    const found = await api.get(`${path}/task-search?${query}`).catch(() => null);
    const task = found?.tasks.find((each) => each.chunk.ordinal === chunk.ordinal + step);
    return task?.consensus ? answerText(project, task.consensus.label, task.chunk) : null;
  };
  return Promise.all([label(-1), label(1)]);
}

export function saidAround([before, after]) {
  if (before === null && after === null) return null;
  const entry = (name, label) => label !== null && [element("dt", {}, name), element("dd", {}, said(label))];
  const entries = [entry(t("tasks.panel.before"), before), entry(t("tasks.panel.after"), after)];
  return section(t("tasks.panel.around"), element("dl", { class: "task-facts around" }, entries));
}
