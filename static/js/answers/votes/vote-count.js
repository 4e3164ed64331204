import { element } from "../../dom.js";
import { formatCount } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";

/** More dots than this cannot be counted at a glance, and become a number. */
const MAX_DOTS = 7;

/**
 * A dot for each vote.
 *
 * @param {number} count
 * @param {string[] | null} [names] of the voters, if they are to be shown
 */
export function voteDots(count, names = null) {
  const dots = count > MAX_DOTS ? [element("i"), formatCount(count)] : Array.from({ length: count }, () => element("i"));
  return element(
    "span",
    { class: "vote-dots", dataset: { votes: count } },
    names?.length ? element("bdi", { class: "voters" }, names.join(", ")) : null,
    element("span", { class: "dots", role: "img", "aria-label": t("tasks.answer-count", { count }), title: t("votes.dots") }, dots),
  );
}

/** Explains the dots in the dialog of shortcuts. */
export function dotsLegend() {
  return element("p", { class: "muted" }, t("votes.dots"));
}
