// Lifts a toast from its lower corner until it covers no bar of buttons, and no control of a task that is being answered.

/** Marks a bar that stays at the window's lower edge, so that scrolling cannot uncover it. */
const BARS = "[data-stays-in-view]";
const CONTROLS = ".desk :is(button, input, textarea, select, summary, label)";

/**
 * Positions the toast now, and again whenever the screen changes, because the next task may have other controls.
 *
 * @param {HTMLElement} toast
 * @returns {() => void} stops following the screen
 */
export function keepClearOfControls(toast) {
  const main = document.querySelector("main");
  if (!main) return () => {};
  const move = () => position(toast);
  const changes = new MutationObserver(move);
  changes.observe(main, { subtree: true, childList: true, attributeFilter: ["hidden", "open"] });
  const sizes = new ResizeObserver(move);
  for (const each of [main, ...document.querySelectorAll(BARS)]) sizes.observe(each);
  addEventListener("scroll", move, true);
  move();
  return () => {
    changes.disconnect();
    sizes.disconnect();
    removeEventListener("scroll", move, true);
  };
}

/** @param {HTMLElement} toast */
function position(toast) {
  toast.style.removeProperty("--lift");
  const box = toast.getBoundingClientRect();
  const lift = liftAbove(`${BARS}, ${CONTROLS}`, box) ?? liftAbove(BARS, box) ?? 0;
  toast.style.setProperty("--lift", `${lift}px`);
}

/**
 * Returns the shortest way up that clears the matching elements, or null if there is no gap below the top bar.
 *
 * @param {string} selector
 * @param {DOMRect} toast the toast's box in its corner
 */
function liftAbove(selector, toast) {
  const obstacles = [...document.querySelectorAll(selector)]
    .map((each) => each.getBoundingClientRect())
    .filter(({ left, right, height }) => height > 0 && left < toast.right && right > toast.left)
    .sort((a, b) => b.bottom - a.bottom);
  const floor = document.documentElement.clientHeight;
  let lift = 0;
  for (const { top, bottom } of obstacles) {
    if (top < toast.bottom - lift && bottom > toast.top - lift) lift = floor - top;
  }
  const ceiling = Math.max(document.querySelector("header.bar")?.getBoundingClientRect().bottom ?? 0, 0);
  return toast.top - lift >= ceiling ? lift : null;
}
