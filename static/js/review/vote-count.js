import { element } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";

/**
 * A number of votes as in "2 ×".
 *
 * @param {number} count
 */
export function voteCount(count) {
  const name = { role: "img", "aria-label": t("tasks.answer-count", { count }) };
  return element("span", { class: "vote-count number", ...name }, `${formatCount(count)} ×`);
}
