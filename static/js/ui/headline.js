import { element, renderIfChanged } from "../dom.js";

/** Fills a `.headline` with the page's answer and, in a lighter voice, what follows from it. */
export function showHeadline(heading, answer, sequel = null) {
  renderIfChanged(heading, [answer, sequel], () => (sequel ? [answer, " ", element("span", {}, sequel)] : answer));
}

/** A new `.headline`. */
export function headline(answer, sequel = null) {
  return element("h1", { class: "headline" }, answer, sequel && [" ", element("span", {}, sequel)]);
}
