// Where the annotators' comments on a form stand in Review, and what is said about each.

import { comparedFields, fieldTitle, itemTitle } from "../../fields/values.js";
import { t } from "../../i18n/messages.js";
import { isComment } from "../forms.js";

/** @typedef {import("../../fields/values.js").Form} Form */

/** The kinds whose answer is one option. */
export const SHORT_KINDS = ["classification", "rating", "pairwise"];

/**
 * The question beside whose options a comment stands: the one that it depends on, or else the last before it that has
 * the same subject. That question must always be asked, or the comments would come and go with it.
 *
 * @type {(form: Form, comment: any) => any}
 */
export function explainedQuestion({ questions }, comment) {
  if (!isComment(comment)) return undefined;
  const earlier = questions.slice(0, questions.findIndex(({ name }) => name === comment.name));
  const choices = earlier.filter(({ kind, when, retired, each }) =>
    SHORT_KINDS.includes(kind) && !when && !retired && each === comment.each);
  const condition = choices.find(({ name }) => name in (comment.when ?? {}));
  return condition ?? choices.filter(({ about }) => about === comment.about).at(-1);
}

/**
 * A comment may speak of "the first". Says what its author saw there, if the reviewer sees something else.
 *
 * @param {Form} form
 * @param {string[]} [order] the author's `shown_order`: fields, labels, or items such as "replies 1"
 */
export function orderNote(form, order = []) {
  const [first = ""] = order;
  const compared = comparedFields(form);
  if (order.length === 2 && compared.length > 0) {
    return [compared[0], `${compared[0]} 1`].includes(first) ? "" : t("review.comment.other-order");
  }
  const [, list, number] = first.match(/^(.+) (\d+)$/) ?? [];
  const name = compared.includes(list) ? itemTitle(form, list, Number(number) - 1) : fieldTitle(form, first);
  return first && t("review.comment.saw-first", { name });
}
