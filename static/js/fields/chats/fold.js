import { element } from "../../dom.js";

/**
 * A line of a chat that unfolds. Its body is built when it is first opened.
 *
 * @param {string} className
 * @param {unknown} line
 * @param {() => HTMLElement | null} body
 * @returns {HTMLDetailsElement}
 */
export function fold(className, line, body) {
  // A click leaves the focus on the task, so that Space still scrolls and Enter still moves on.
  const mousedown = (/** @type {Event} */ event) => event.preventDefault();
  const summary = element("summary", { on: { mousedown } }, line);
  const details = element("details", { class: `chat-fold ${className}` }, summary);
  const fill = () => details.childElementCount === 1 && details.append(body() ?? "");
  summary.addEventListener("click", fill);
  details.addEventListener("toggle", fill);
  return details;
}

/**
 * Unfolds or folds the line that has the focus, or else the current call, or else the first line in sight.
 *
 * @param {HTMLElement} pane scrolls the task
 */
export function toggleFold(pane) {
  const { top, bottom } = pane.getBoundingClientRect();
  const isInSight = (/** @type {Element} */ each) => {
    const box = each.getBoundingClientRect();
    return box.height > 0 && box.bottom > top && box.top < bottom;
  };
  const details = /** @type {HTMLDetailsElement | undefined} */ (
    pane.querySelector(".chat-fold:focus-within") ?? pane.querySelector(".call.current > .chat-fold") ??
    [...pane.querySelectorAll(".chat-fold")].find(isInSight)
  );
  if (!details) return;
  details.open = !details.open;
  // The browser's own event comes too late for scrolling to the body.
  details.dispatchEvent(new Event("toggle"));
  details.scrollIntoView({ block: "nearest" });
}
