/**
 * Readies a radio button or a checkbox for the keys. With the focus it would take Space and the arrows, which people
 * press to scroll, so the task gets the focus instead: always on the labeling screen, and elsewhere if the control is
 * out of sight. Somebody who has gone to the options by keyboard stays among them.
 *
 * @param {HTMLElement | undefined} control
 */
export function focusChoice(control) {
  if (control) (taskToFocus(control) ?? control).focus({ preventScroll: true });
}

/** @type {(control: HTMLElement) => HTMLElement | null} */
function taskToFocus(control) {
  const root = control.closest(".answer-input");
  if (!root) return null;
  if (root.matches(".docked")) {
    const isAmongOptions = root.querySelector(":is([type='radio'], [type='checkbox']):focus-visible") !== null;
    return isAmongOptions ? null : root.querySelector(".reading");
  }
  const { top, bottom } = control.getBoundingClientRect();
  const isInSight = top >= 0 && bottom <= innerHeight;
  return isInSight ? null : root.querySelector(":is(.passage, .pair, .form-fields):not([hidden])");
}
