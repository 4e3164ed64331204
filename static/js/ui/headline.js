import { element, renderIfChanged } from "../dom.js";

/** Fills a `.headline` with the page's answer and, in a lighter voice, what follows from it. A help tip may end that. */
export function showHeadline(heading, answer, sequel = null, tip = null) {
  renderIfChanged(heading, [answer, sequel], () => (sequel ? [answer, " ", element("span", {}, sequel, tip && [" ", tip])] : answer));
}

/** A new `.headline`. */
export function headline(answer, sequel = null) {
  return element("h1", { class: "headline" }, answer, sequel && [" ", element("span", {}, sequel)]);
}
