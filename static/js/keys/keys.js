// Runs the actions of `actions.js` when their keys are pressed, wherever the focus is.

import { element } from "../dom.js";
import { ACTIONS, UNDO_KEYS } from "./actions.js";
import { digitOf, isComposing, isTypingKey, keyLabel, keyOf } from "./key-names.js";
import { isKeyFor, keysOf } from "./keymap.js";
import { onPreferencesChange } from "./preferences.js";
import { isRepeat, isSecondEscape } from "./repeats.js";
import { showShortcutsDialog } from "./shortcuts-dialog.js";

const TEXT_FIELD = "textarea, select, input:not([type='radio'], [type='checkbox'], [type='range'])";
const PRESSABLE = "button, a[href], summary";

const bindings = new Set();
const dialogSections = [];
/** The function that takes the digits, by the element that shows them. */
const digitHandlers = new WeakMap();
/** The `onRelease` of each key that is down, by its code. */
const heldKeys = new Map();

addEventListener("keydown", dropRepeat, { capture: true });
// On the window, so that a page's own listeners come first.
addEventListener("keydown", press);
addEventListener("keyup", (event) => release(event.code));
addEventListener("blur", () => [...heldKeys.keys()].forEach(release));
onPreferencesChange(() => document.querySelectorAll("kbd[data-action]").forEach(fillHint));

/**
 * Runs `handler` when a key of the action is pressed. Returns a function that ends the binding.
 *
 * If several bindings have the key, only the innermost runs: the closest around the focus, then another one that has
 * `within`, and lastly the page's.
 *
 * @param {string} action one of `ACTIONS`
 * @param {(event: KeyboardEvent) => void} handler
 * @param {object} [options]
 * @param {(event: KeyboardEvent) => boolean} [options.when] while it returns false, the key is left to the browser
 * @param {boolean} [options.repeats] whether holding the key repeats the action
 * @param {() => void} [options.onRelease] called when the key comes up again
 * @param {HTMLElement} [options.within] limits the binding to while this element is shown, which may be in a dialog
 * @param {() => boolean} [options.isListed] whether the shortcuts dialog shows it now
 * @param {string} [options.name] replaces the action's name in the shortcuts dialog
 */
export function bindKey(action, handler, { when = () => true, isListed = () => true, ...options } = {}) {
  if (!(action in ACTIONS)) throw new Error(`There is no action "${action}".`);
  const binding = { action, handler, when, isListed, ...options };
  bindings.add(binding);
  return () => bindings.delete(binding);
}

/**
 * Like `bindKey`, for keys that cannot be changed. `FIXED_KEYS` lists them.
 *
 * @param {string[]} keys
 * @param {(index: number) => void} handler gets the position of the pressed key
 * @param {{within: HTMLElement, when: (event: KeyboardEvent) => boolean}} options
 */
export function bindFixedKeys(keys, handler, options) {
  bindings.add({ keys, handler: (event) => handler(keys.indexOf(keyOf(event))), isListed: () => false, ...options });
}

/**
 * Passes digit keys to `handler` while `within` is shown, unless they are typed into a field outside it.
 *
 * @param {(digit: string, event: KeyboardEvent) => boolean} handler returns whether it used the digit
 */
export function bindDigits(within, handler) {
  within.dataset.digits = "";
  digitHandlers.set(within, handler);
  within.addEventListener("keydown", (event) => pressDigit(within, event));
}

/** Makes Esc call `leave` in the text fields of `within`. An empty search has nothing to leave, and is left out. */
export function bindLeavingFields(within, leave) {
  const when = ({ target }) => within.contains(target) && target.matches(TEXT_FIELD) && !isEmptySearch(target);
  bindKey("leave", leave, { within, when });
}

/**
 * A `<kbd>` that shows the action's first key, also after the person changes it. It prefers any to `avoided`,
 * which is one key or several with spaces between them.
 */
export function keyHint(action, avoided = "") {
  return fillHint(element("kbd", { "aria-hidden": "true", dir: "ltr", dataset: { action, avoided } }));
}

/** Adds what `render` returns to the shortcuts dialog, while `within` is on the page. */
export function addToShortcuts(within, render) {
  dialogSections.push({ within, render });
}

/** Lists the actions that this page has bound, and lets the person change their keys. Returns the dialog. */
export function openShortcuts() {
  const isOnPage = ({ within }) => within?.isConnected ?? true;
  const bound = [...bindings].filter((binding) => isOnPage(binding) && binding.isListed());
  const actions = Object.keys(ACTIONS).flatMap((action) => bound.find((each) => each.action === action) ?? []);
  const sections = new Set(dialogSections.filter(isOnPage).map(({ render }) => render));
  return showShortcutsDialog(actions, [...sections].map((render) => render()));
}

function fillHint(hint) {
  const keys = keysOf(hint.dataset.action);
  const key = keys.find((each) => !hint.dataset.avoided.split(" ").includes(each)) ?? keys[0];
  hint.textContent = key ? keyLabel(key) : "";
  hint.hidden = !key;
  return hint;
}

/** Keeps a doubled digit, submit or discard key from every listener, because it would decide a task that nobody has seen. */
function dropRepeat(event) {
  if (!isRepeat(event) || !(digitOf(event) !== null || isKeyFor("submit", event) || isKeyFor("discard", event))) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

function press(event) {
  if (event.defaultPrevented || isComposing(event)) return;
  const target = event.target instanceof Element ? event.target : document.body;
  if (digitOf(event) !== null && !target.matches(TEXT_FIELD) && !target.closest("[data-digits]")) {
    const within = [...document.querySelectorAll("[data-digits]")].find(isReachable);
    if (within && pressDigit(within, event)) return;
  }
  const key = keyOf(event);
  if (key === null || isNeededBy(target, key)) return;
  const candidates = [...bindings].filter(
    ({ action, keys = keysOf(action), within, when }) => keys.includes(key) && isReachable(within) && when(event),
  );
  const binding = innermost(candidates, target);
  if (!binding) return;
  event.preventDefault();
  if (event.repeat && !binding.repeats) return;
  if (binding.action === "skip" && isSecondEscape(event)) return;
  if (binding.onRelease) heldKeys.set(event.code, binding.onRelease);
  binding.handler(event);
}

function innermost(candidates, target) {
  const around = candidates.filter(({ within }) => within?.contains(target));
  const closest = around.find(({ within }) => around.every((other) => other.within.contains(within)));
  return closest ?? candidates.find(({ within }) => within) ?? candidates[0];
}

function release(code) {
  heldKeys.get(code)?.();
  heldKeys.delete(code);
}

function pressDigit(within, event) {
  const digit = digitOf(event);
  if (digit === null || event.defaultPrevented || isComposing(event)) return false;
  // A key that is held down must not answer one task after another.
  const isUsed = event.repeat ? !event.target.matches("textarea") : digitHandlers.get(within)(digit, event);
  if (isUsed) event.preventDefault();
  return isUsed;
}

/** Whether an element is shown and not behind a dialog. Without an element, whether no dialog is open. */
function isReachable(within) {
  const dialog = [...document.querySelectorAll("dialog[open]")].at(-1);
  return within ? within.checkVisibility() && (dialog?.contains(within) ?? true) : !dialog;
}

/** A search for labels has the focus from the start, so it claims few keys until something is typed into it. */
function isEmptySearch(target) {
  return target.matches(".answer-input :is([type='search'], [role='combobox']:not(textarea))") && !target.value;
}

/** Whether the focused element has its own use for the key. */
function isNeededBy(target, key) {
  const isInAnswer = target.closest(".answer-input") !== null && !target.matches(PRESSABLE);
  if (isEmptySearch(target) && [...UNDO_KEYS, "/"].includes(key)) return false;
  if (UNDO_KEYS.includes(key)) return target.matches(TEXT_FIELD);
  switch (key) {
    case "Tab": return !isInAnswer && target !== document.body;
    case "Enter": return !isInAnswer && target.matches(`${PRESSABLE}, ${TEXT_FIELD}`);
    case "Escape": return document.querySelector(":popover-open") !== null;
    case "Space": return target.matches(`${PRESSABLE}, ${TEXT_FIELD}, input`);
    default: return isTypingKey(key) && target.matches(TEXT_FIELD);
  }
}
