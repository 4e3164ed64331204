import { askForMoreAnswers } from "../adjudicate/ask-more.js";
import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { showToast } from "../ui/toast.js";

/**
 * The buttons that ask more people about contested tasks, and that discard them. One Undo takes back all of it.
 *
 * @param {ProjectPage} page
 * @param {() => number[]} tasks returns the IDs to act on
 * @param {() => void} onChange
 */
export function contestedActions({ api, notice, refreshCounts }, tasks, onChange) {
  const changed = () => {
    onChange();
    refreshCounts();
  };
  const undo = async (outcomes) => {
    const remove = ({ adjudication }) => api.delete(`/adjudications/${adjudication.id}`);
    const { results, error } = await sendEach(outcomes, remove);
    changed();
    showToast(withFailure(t("tasks.decided.undone", { count: results.length }), error));
  };
  const decide = async (request) => {
    const { results, error } = await sendEach(tasks(), (id) => api.post(`/tasks/${id}/adjudication`, request));
    if (results.length === 0) return;
    changed();
    showToast(withFailure(describe(results), error), { undo: () => undo(results) });
  };
  const askMore = () => {
    const explanation = t("tasks.ask-more", { count: tasks().length });
    return askForMoreAnswers((votes) => decide({ action: "more_votes", votes }), explanation);
  };
  const discard = () => decide({ action: "discard" }).catch((error) => notice.showError(error));
  return [
    button("button", t("adjudicate.ask-more"), askMore),
    button("button quiet danger", t("adjudicate.discard"), discard),
  ];
}

/** Goes on past an item that is refused, but not past a lost connection. Throws if nothing succeeded. */
async function sendEach(items, send) {
  const results = [];
  let error = null;
  for (const item of items) {
    try {
      results.push(await send(item));
    } catch (failure) {
      error = failure;
      if (error.isTemporary) break;
    }
  }
  if (error && results.length === 0) throw error;
  return { results, error };
}

/** A discarded task stays contested while it needs a second expert, so the outcomes may differ. */
function describe(outcomes) {
  const [first] = outcomes;
  if (outcomes.length === 1) {
    return t(`adjudicate.outcome.${first.task_state}`, { task: String(first.adjudication.task) });
  }
  const states = outcomes.map((outcome) => outcome.task_state);
  const sentence = (state) => t(`tasks.decided.${state}`, { count: states.filter((each) => each === state).length });
  return [...new Set(states)].map(sentence).join(" ");
}

function withFailure(done, error) {
  return error ? t("tasks.decided.partly", { done, reason: error.message }) : done;
}

/** Ignores clicks while its action runs. Disabling it would take the focus away. */
function button(className, text, run) {
  const click = async ({ currentTarget }) => {
    if (currentTarget.ariaDisabled) return;
    currentTarget.ariaDisabled = "true";
    await run();
    currentTarget.ariaDisabled = null;
  };
  return element("button", { class: className, type: "button", on: { click } }, text);
}
