// Explains Quorum's own terms on every page. The first use of each is underlined, and pointing at it shows its meaning.
// Pages need to do nothing for this: they write the word as plain text.
//
// A term has three messages: `term.NAME`, `term.NAME.meaning`, and `term.NAME.pattern`, a regular expression for its
// forms in that language. To add one, add its messages and its name below.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { closeButton, openDialog } from "./dialog.js";

const NAMES = [
  "task", "quorum", "settled", "contested", "annotator", "expert", "suggestion", "gold", "flag", "spot-check", "chunk",
  "span", "group", "agreement", "allocation", "version", "split", "leakage", "seed", "gate",
];
/** Headlines, what people wrote, and what a pointer cannot rest on. */
const SKIPPED = "h1, h2, h3, .button, .said, bdi, .markdown, .visually-hidden, td, textarea, select, code";
const SCAN_DELAY_MS = 300;

const patterns = NAMES.map((name) => ({ name, pattern: new RegExp(t(`term.${name}.pattern`), "iu") }));
const tooltip = element("div", { class: "term-tooltip", "aria-hidden": "true", hidden: true });
/** @type {Map<string, Range>} */
let firstUses = new Map();
let timer = 0;

/** Starts marking the terms of this page. */
export function markTerms() {
  const scanSoon = () => (timer ||= setTimeout(scan, SCAN_DELAY_MS));
  document.body.append(tooltip);
  const changes = { childList: true, subtree: true, attributeFilter: ["hidden", "open"] };
  for (const main of document.querySelectorAll("main")) new MutationObserver(scanSoon).observe(main, changes);
  for (const type of /** @type {const} */ (["pointermove", "pointerdown"])) addEventListener(type, showMeaning);
  for (const type of ["keydown", "scroll"]) addEventListener(type, () => (tooltip.hidden = true), true);
  scanSoon();
}

/** Lists the terms of this page, for those who use no pointer. */
export function openTerms() {
  scan();
  const names = firstUses.size > 0 ? [...firstUses.keys()] : NAMES;
  const entries = names.map((name) => [element("dt", {}, t(`term.${name}`)), element("dd", {}, meaningOf(name))]);
  const list = element("dl", { class: "terms", tabindex: 0 }, entries);
  openDialog(t("terms.title"), list, closeButton());
}

/** @param {string} name */
function meaningOf(name) {
  return t(`term.${name}.meaning`);
}

function scan() {
  timer = 0;
  firstUses = new Map();
  const walker = document.createTreeWalker(document.querySelector("main") ?? document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const text = node.nodeValue ?? "";
    const parent = /** @type {any} */ (node.parentElement);
    if (text.trim() === "" || parent.closest(SKIPPED) || !parent.checkVisibility()) continue;
    for (const { name, pattern } of patterns) {
      const match = firstUses.has(name) ? null : pattern.exec(text);
      if (!match) continue;
      const range = new Range();
      range.setStart(node, match.index);
      range.setEnd(node, match.index + match[0].length);
      firstUses.set(name, range);
    }
  }
  // A highlight leaves the page's elements as they are. A browser without them still shows the meanings.
  const { CSS, Highlight } = /** @type {any} */ (window);
  CSS.highlights?.set("term", new Highlight(...firstUses.values()));
}

/** @param {PointerEvent} event */
function showMeaning({ clientX: x, clientY: y, target }) {
  for (const [name, range] of firstUses) {
    const boxes = [...range.getClientRects()];
    const box = boxes.find(({ left, right, top, bottom }) => x >= left && x <= right && y >= top && y <= bottom);
    if (!box || target !== range.startContainer.parentElement) continue;
    tooltip.dataset.text = meaningOf(name);
    tooltip.hidden = false;
    const { offsetWidth: width, offsetHeight: height } = tooltip;
    const top = box.bottom + height < innerHeight ? box.bottom : box.top - height;
    tooltip.style.setProperty("left", `${Math.max(0, Math.min(box.left, document.body.clientWidth - width))}px`);
    tooltip.style.setProperty("top", `${top}px`);
    return;
  }
  tooltip.hidden = true;
}
