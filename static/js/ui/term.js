// Explains Quorum's own terms: in help tips, and in a list of those that the page uses.
//
// A term has three messages: `term.NAME`, `term.NAME.meaning`, and `term.NAME.pattern`, a regular expression for its
// forms in that language. To add one, add its messages and its name below.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { closeButton, openDialog } from "./dialog.js";
import { helpTip } from "./help-tip.js";

const NAMES = [
  "task", "quorum", "settled", "contested", "annotator", "expert", "suggestion", "gold", "flag", "spot-check", "chunk",
  "span", "group", "agreement", "allocation", "version", "split", "leakage", "seed", "gate",
];
/** What people wrote. */
const SKIPPED = ".said, bdi, .markdown, textarea, code";

/** @param {string} name one of `NAMES` */
export function termTip(name) {
  return helpTip(t(`term.${name}`), meaningOf(name));
}

/** Lists the terms of this page. */
export function openTerms() {
  const used = termsOnPage();
  const names = used.length > 0 ? used : NAMES;
  const entries = names.map((name) => [element("dt", {}, t(`term.${name}`)), element("dd", {}, meaningOf(name))]);
  const list = element("dl", { class: "terms", tabindex: 0 }, entries);
  openDialog(t("terms.title"), list, closeButton());
}

/** @param {string} name */
function meaningOf(name) {
  return t(`term.${name}.meaning`);
}

function termsOnPage() {
  /** @type {string[]} */
  const texts = [];
  const walker = document.createTreeWalker(document.querySelector("main") ?? document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const parent = /** @type {any} */ (node.parentElement);
    if (!parent.closest(SKIPPED) && parent.checkVisibility()) texts.push(node.nodeValue ?? "");
  }
  return NAMES.filter((name) => {
    const pattern = new RegExp(t(`term.${name}.pattern`), "iu");
    return texts.some((text) => pattern.test(text));
  });
}
