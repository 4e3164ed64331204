// The sentences that say what the download does.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { isDefect } from "../report/checks.js";
import { splitWord } from "../report/problem-text.js";
import { verdict } from "../ui/status.js";

/**
 * @typedef {import("./plan.js").Plan} Plan
 * @typedef {import("./plan.js").Effect} Effect
 * @typedef {import("../report/checks.js").Problem} Problem
 */

/** @type {(effects: Effect[], change: "dropped" | "moved" | "respelled") => number} */
export const totalOf = (effects, change) => effects.reduce((sum, effect) => sum + effect[change], 0);

/** @type {(counts: Record<string, number | undefined>) => string[]} a sentence for each kind of change */
export function describeCounts(counts) {
  return Object.entries(counts).flatMap(([change, count]) => (count ? [t(`check.changes.${change}`, { count })] : []));
}

/** @param {Effect[]} effects */
export function describeEffects(effects) {
  const losing = [...new Set(effects.filter(({ dropped }) => dropped > 0).map(({ split }) => split))];
  const removals = losing.map((split) => {
    const count = totalOf(effects.filter((effect) => effect.split === split), "dropped");
    return split === "data" ? t("check.changes.dropped", { count }) : t("check.changes.dropped-from", { count, place: splitWord(split) });
  });
  return [...removals, ...describeCounts({ moved: totalOf(effects, "moved"), respelled: totalOf(effects, "respelled") })].join(" ");
}

/**
 * The line of a problem that says what the download does about it. An observation has one only if rows change.
 *
 * @param {Plan} plan
 * @param {Problem} problem
 * @param {boolean} isStuck whether accepting it is the only choice that the page has left
 */
export function planLine(plan, problem, isStuck) {
  const changes = describeEffects(plan.effectsOn(problem));
  /** @type {(state: string, ...sentences: unknown[]) => HTMLElement} */
  const line = (state, ...sentences) => element(
    "p",
    { class: "plan-line" },
    verdict(state === "fixed" || state === "changed" ? "pass" : "skipped", t(`check.plan.${state}`)),
    sentences.filter(Boolean).map((sentence) => [" ", sentence]),
  );
  if (!plan.cleaned) return undefined;
  if (!isDefect(problem) || !plan.remaining) return changes ? line("changed", changes) : undefined;
  const count = plan.leftOf(problem)?.rows;
  const rest = count && t("check.plan.left", { count });
  const isCorrected = plan.cleaned.corrected !== undefined && problem.id.startsWith("labels.");
  const cause = isCorrected ? t("check.plan.by-corrections") : plan.cleaned.effects && t("check.plan.by-other-changes");
  if (plan.fixes(problem)) return line("fixed", changes || cause, rest);
  const advice = isStuck && t("check.plan.no-remedy");
  return changes ? line("reduced", changes, rest, advice) : line("stays", advice);
}
