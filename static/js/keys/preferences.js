// A person's settings. They apply at once from this browser's copy, and follow the person through the server.

import { API } from "../api.js";

const PATH = "/preferences";

const api = new API();
const listeners = [];
let storageKey = null;
let values = {};
/** The changes that the server does not have yet, by name. */
let unsent = {};
let lastSync = Promise.resolve();

/** Loads a user's preferences. Until then, every preference has its default. */
export function usePreferencesOf(user) {
  if (storageKey !== null) return;
  storageKey = `quorum.preferences.${user.id}`;
  readCopy();
  addEventListener("storage", (event) => event.key === storageKey && readCopy());
  addEventListener("online", sync);
  sync();
}

/** The value of a preference, or `fallback` if it is unset or has another type. */
export function preference(name, fallback) {
  const value = values[name] ?? fallback;
  return typeof value === typeof fallback && Array.isArray(value) === Array.isArray(fallback) ? value : fallback;
}

/** @param {*} value any JSON value */
export function setPreference(name, value) {
  values = { ...values, [name]: value };
  unsent = { ...unsent, [name]: value };
  changed();
  sync();
}

export function onPreferencesChange(listener) {
  listeners.push(listener);
}

function readCopy() {
  ({ values = {}, unsent = {} } = JSON.parse(localStorage.getItem(storageKey) ?? "{}"));
  for (const listener of listeners) listener();
}

function changed() {
  if (storageKey !== null) localStorage.setItem(storageKey, JSON.stringify({ values, unsent }));
  for (const listener of listeners) listener();
}

/** After a failure, the changes stay in `unsent` for the next change, page or connection. */
function sync() {
  if (storageKey !== null) lastSync = lastSync.then(exchange).catch(() => {});
}

/** Sends only what was changed here, so that changes from another computer stay. */
async function exchange() {
  const sent = unsent;
  const hasChanges = Object.keys(sent).length > 0;
  const { preferences } = await (hasChanges ? api.post(PATH, { preferences: sent }) : api.get(PATH));
  const isNewer = ([name, value]) => JSON.stringify(value) !== JSON.stringify(sent[name]);
  unsent = Object.fromEntries(Object.entries(unsent).filter(isNewer));
  values = { ...preferences, ...unsent };
  changed();
}
