// Small displays of how something stands.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";

/** More votes than this do not fit a table row as dots. */
const MAX_DOTS = 15;

/** @param {"open" | "settled" | "contested" | "discarded"} state */
export function taskState(state) {
  return element("span", { class: `state ${state}` }, t(`state.${state}`));
}

/** @param {"pass" | "warn" | "fail" | "skipped"} kind */
export function verdict(kind, text) {
  return element("span", { class: `verdict ${kind}` }, text);
}

/**
 * A task's votes: a dot for each answer that agrees, a ring for each other one, and a stroke at the quorum.
 *
 * @param {{agreeing: number, answers: number, needed: number, max: number, isSettled: boolean}} votes
 */
export function voteDots({ agreeing, answers, needed, max, isSettled }) {
  const label = answers === 0 ? t("votes.none") : t("votes.summary", { agreeing, answers, needed });
  const total = Math.max(max, answers);
  if (total > MAX_DOTS) {
    return element("span", { class: "number", title: label }, t("votes.short", { agreeing, answers }));
  }
  return element("span", {
    class: isSettled ? "votes reached" : "votes",
    role: "img",
    "aria-label": label,
    style: { "--a": agreeing, "--b": answers - agreeing, "--need": needed, "--of": total },
  });
}

/** What an empty list shows: what is missing and the next step, usually a link or a button. */
export function emptyState(title, explanation, action = null) {
  const rings = element("span", { class: "votes", style: { "--a": 0, "--b": 7, "--need": 4, "--of": 7 } });
  return element(
    "div",
    { class: "empty" },
    rings,
    element("h2", {}, title),
    element("p", { class: "muted" }, explanation),
    action,
  );
}
