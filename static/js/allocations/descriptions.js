// An allocation in words.

import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";

/** Which tasks it reserves. */
export function describeTasks({ basis, column, value, filename }) {
  const isErased = basis === "source" ? filename === null : value === "";
  if (isErased) return t("allocations.tasks.erased");
  return t(`allocations.tasks.${basis}`, { column, value: filename ?? value });
}

/** For whom, and within which limits. */
export function describeTerms({ skill, permanent, max_tasks: maxTasks, quota, due_at: dueAt }) {
  const forSkill = () => (permanent ? t("allocations.terms.only", { skill }) : t("allocations.terms.skill", { skill }));
  return [
    skill === null ? t("allocations.terms.people") : forSkill(),
    maxTasks !== null && t("allocations.terms.max-tasks", { count: maxTasks }),
    quota !== null && t("allocations.terms.quota", { count: quota }),
    dueAt !== null && t("allocations.terms.due", { time: formatDateTime(dueAt) }),
  ].filter(Boolean);
}

/** Why it does not reserve anything now. */
export function describeState({ state, ended_at: endedAt, people }) {
  const isFilled = state === "returned" && people.length > 0 && people.every((person) => person.state === "finished");
  return t(`allocations.state.${isFilled ? "filled" : state}`, { time: endedAt && formatDateTime(endedAt) });
}
