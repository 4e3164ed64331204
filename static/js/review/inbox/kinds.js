// The kinds of item in the inbox, in the order of its filters.

import { t } from "../../i18n/messages.js";

/** @typedef {import("./source.js").Item} Item */

/**
 * @typedef {object} Kind
 * @property {string} show names its filter in the address and in messages
 * @property {string} parameter names an open item in the address
 * @property {string} icon an SVG path, 18 units square
 * @property {(item: Item, count: number) => string} caption `count` is how many of the kind wait
 * @property {string} [finished] the `state` in the address that lists those that are dealt with
 * @property {boolean} [isBlind] whether it opens without anybody's answers
 * @property {boolean} [isQueue] whether one row stands for all of them, because they must be taken in a random order
 */

/** @type {(text: string, item: Item) => string} */
const numbered = (text, { number }) => (number ? t("inbox.numbered", { text, number: String(number) }) : text);

/** @type {Record<string, Kind>} */
export const KINDS = {
  contested: {
    show: "contested",
    parameter: "task",
    icon: "M3.5 9a5.5 5.5 0 1 0 11 0a5.5 5.5 0 1 0-11 0M9 3.5v11M7.7 4v10M6.4 4.5v9M5.1 5.5v7",
    caption: (item) => numbered(t("inbox.show.contested"), item),
  },
  flag: {
    show: "flags",
    parameter: "flag",
    icon: "M4 16V3h10l-2 3.5 2 3.5H4",
    caption: (item) => numbered(t(`flags.reason.${item.reason}`), item),
    finished: "resolved",
    isBlind: true,
  },
  group: {
    show: "similar",
    parameter: "group",
    icon: "M6 6h9v9H6zM3 12V3h9",
    caption: ({ tasks = 0 }) => t("inbox.similar-tasks", { count: tasks }),
    finished: "settled",
  },
  spot_check: {
    show: "spot-checks",
    parameter: "check",
    icon: "M3 8a5 5 0 1 0 10 0a5 5 0 1 0-10 0M12 12l3.5 3.5",
    caption: (_, count) => t("inbox.next-spot-check", { count: Math.max(count, 1) }),
    isQueue: true,
  },
};

/** @param {Item} item returns what tells its row from the others */
export function itemKey({ kind, id }) {
  return KINDS[kind].isQueue ? kind : `${kind} ${id}`;
}

/** @type {(item: Item, other: Item | null) => boolean} */
export function isSameItem(item, other) {
  return other !== null && itemKey(item) === itemKey(other);
}
