// Which keys run which action: the defaults, with the person's changes on top.

import { ACTIONS } from "./actions.js";
import { keyOf } from "./key-names.js";
import { preference, setPreference } from "./preferences.js";

const MAX_KEYS_PER_ACTION = 5;

/** The action's keys. Tab is left out for people who want it to move the focus. */
export function keysOf(action) {
  return assignedKeys(action).filter((key) => key !== "Tab" || preference("tab-plays", true));
}

/** Whether an event is for one of the action's keys. It serves handlers that must run before those of `bindKey`. */
export function isKeyFor(action, event) {
  return keysOf(action).includes(keyOf(event));
}

/** Gives an action one more key. Returns the actions that lose the key. */
export function assignKey(action, key) {
  const losers = Object.keys(ACTIONS).filter((other) => other !== action && assignedKeys(other).includes(key));
  setPreference("keys", {
    ...preference("keys", {}),
    ...Object.fromEntries(losers.map((other) => [other, without(other, key)])),
    [action]: [key, ...without(action, key)].slice(0, MAX_KEYS_PER_ACTION),
  });
  return losers;
}

export function removeKey(action, key) {
  setPreference("keys", { ...preference("keys", {}), [action]: without(action, key) });
}

export function resetKeys() {
  setPreference("keys", {});
}

function assignedKeys(action) {
  const own = preference("keys", {})[action];
  return Array.isArray(own) ? own.map(String) : (ACTIONS[action] ?? []);
}

function without(action, key) {
  return assignedKeys(action).filter((other) => other !== key);
}
