// Tells a key that was pressed twice by accident from one that is meant.

import { REPEAT_MS, SECOND_ESCAPE_MS } from "./actions.js";

/** @type {KeyboardEvent | null} the last press that was no repeat, unless the mouse or a field was used since */
let lastPress = null;
/** The times of the last two presses, where those were of Esc. */
let escapes = [-Infinity, -Infinity];
/** When a task came up after `lastPress`, on the clock of events. */
let taskShownAt = -Infinity;

addEventListener("keydown", notePress, { capture: true });
for (const type of ["pointerdown", "input"]) addEventListener(type, () => (lastPress = null), { capture: true });

/** Records that another task is on the screen now. */
export function noteNewTask() {
  taskShownAt = performance.now();
}

/**
 * Returns whether the key is the one that brought up this task, and came too soon for anybody to have read the task.
 *
 * @param {KeyboardEvent} event
 */
export function isRepeat(event) {
  return event !== lastPress && event.key === lastPress?.key && event.timeStamp - taskShownAt < REPEAT_MS;
}

/**
 * Returns whether the key is an Esc that closely follows another, which has already closed or skipped something.
 *
 * @param {KeyboardEvent} event
 */
export function isSecondEscape({ key, timeStamp }) {
  return key === "Escape" && timeStamp - escapes[0] < SECOND_ESCAPE_MS;
}

/** @param {KeyboardEvent} event */
function notePress(event) {
  escapes = [escapes[1], event.key === "Escape" ? event.timeStamp : -Infinity];
  if (["Alt", "Control", "Shift"].includes(event.key) || isRepeat(event)) return;
  [lastPress, taskShownAt] = [event, -Infinity];
}
