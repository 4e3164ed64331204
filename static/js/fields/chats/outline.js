import { element, toolButton, uniqueID } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { keyHint } from "../../keys/keys.js";

/** @typedef {"open" | "answered" | "disputed"} State how far the questions about a call or a run are */

/**
 * The list of a run's turns and calls. It stands beside a wide task screen, and is a popover on a narrow one.
 *
 * @param {HTMLElement[]} entries
 * @returns {HTMLElement}
 */
export function outline(entries) {
  const hints = element(
    "div",
    { class: "outline-keys caption", "aria-hidden": "true" },
    element("p", { class: "steps" }, keyHint("previous-question"), keyHint("next-question"), t("chat.keys.step")),
    element("p", {}, keyHint("fold"), t("chat.keys.fold")),
  );
  const properties = { class: "run-outline", id: uniqueID("outline"), popover: true, "aria-label": t("chat.outline") };
  const nav = element("nav", properties, element("ol", {}, entries), hints);
  nav.addEventListener("click", () => nav.matches(":popover-open") && nav.hidePopover(), { capture: true });
  nav.addEventListener("toggle", () => nav.querySelector("[aria-current]")?.scrollIntoView({ block: "center" }));
  return nav;
}

/** @type {(kind: string, content: unknown, go: () => void) => HTMLElement} */
export function outlineEntry(kind, content, go) {
  return element("li", { "data-kind": kind }, toolButton(null, content, go));
}

/** @type {(entry: HTMLElement, state: State | undefined, isCurrent: boolean) => void} */
export function showState(entry, state, isCurrent) {
  const button = /** @type {HTMLElement} */ (entry.firstElementChild);
  button.querySelector(".state-mark")?.remove();
  const mark = state && { class: "state-mark", "data-state": state, role: "img", "aria-label": t(`chat.state.${state}`) };
  if (mark) button.append(element("i", mark));
  button.ariaCurrent = isCurrent ? "step" : null;
}
