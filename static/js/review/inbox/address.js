// The inbox's address holds the filter and the open item.

import { pageURL } from "../../frame/project-nav.js";
import { KINDS } from "./kinds.js";

/** @typedef {import("./source.js").Item} Item */
/** @typedef {import("./source.js").Filter} Filter */

/** @returns {{filter: Filter, item: Item | null, opensFirst: boolean}} */
export function readAddress() {
  const query = new URLSearchParams(location.search);
  const [question, annotator] = [query.get("question") ?? "", query.get("annotator") ?? ""];
  const kinds = Object.keys(KINDS);
  const kind = question || annotator ? "contested" : kinds.find((each) => KINDS[each].show === query.get("show"));
  const isFinished = kind !== undefined && query.get("state") === KINDS[kind].finished;
  const named = kinds.map((each) => ({ kind: each, id: Number(query.get(KINDS[each].parameter)) }));
  // A link to the contested tasks asks for them. Choosing that filter on the page, and reloading it, does not.
  const isAskedFor = kind === "contested" && !history.state?.isListOnly;
  return {
    filter: { kind, isFinished, question, annotator },
    item: named.find(({ id }) => Number.isSafeInteger(id) && id > 0) ?? null,
    opensFirst: isAskedFor || Boolean(kind && KINDS[kind].isBlind),
  };
}

/** @type {(project: any, filter: Filter, item: Item | null) => string} */
export function addressOf(project, { kind, isFinished, question, annotator }, item) {
  const query = {
    show: kind && KINDS[kind].show,
    state: kind && isFinished && KINDS[kind].finished,
    question,
    annotator,
    ...(item && { [KINDS[item.kind].parameter]: item.id }),
  };
  return pageURL(project, "review", Object.entries(query).filter(([, value]) => value));
}

/** @type {(project: any, filter: Filter, item: Item | null, options?: {isNewEntry?: boolean}) => void} */
export function writeAddress(project, filter, item, { isNewEntry = false } = {}) {
  const address = addressOf(project, filter, item);
  if (isNewEntry) history.pushState({ isListOnly: true }, "", address);
  else history.replaceState(history.state, "", address);
}
