// Keeps an unfinished set-up through a reload: its choices in the tab, and its files in the browser's database.

import { FILE_DATABASE } from "../frame/leftovers.js";
import { track } from "../readiness.js";
import { packed } from "../ui/folders.js";

/** @typedef {import("./dropped-files.js").Dropped} Dropped */

const CHOICES = "quorum.draft.setup";
/** Names the files that belong to this tab. Another tab's set-up replaces them. */
const FILES = "quorum.draft.setup-files";
/** The browser copies what it keeps. Larger files have to be dropped again. */
const MAX_BYTES = 200_000_000;

/** @param {import("./setup-form.js").Start | null} start null ends the set-up */
export function keepChoices(start) {
  if (start) return sessionStorage.setItem(CHOICES, JSON.stringify(start));
  sessionStorage.removeItem(CHOICES);
  indexedDB.deleteDatabase(FILE_DATABASE);
}

/** @param {Dropped | null} dropped */
export async function keepFiles(dropped) {
  const key = String(Math.random());
  const bytes = dropped ? [...dropped.files, ...dropped.companions].reduce((sum, { size }) => sum + size, 0) : Infinity;
  const record = bytes <= MAX_BYTES ? { key, dropped, folders: dropped?.files.map((file) => packed.get(file)) } : null;
  sessionStorage.setItem(FILES, dropped ? key : "");
  await inDatabase((store) => store.put(record, 0));
}

/** @returns {Promise<{start: import("./setup-form.js").Start | null, dropped: Dropped | null, lostFiles: boolean}>} */
export async function keptSetup() {
  const [record, key] = [await inDatabase((store) => store.get(0)), sessionStorage.getItem(FILES)];
  const dropped = record?.key === key ? record.dropped : null;
  for (const [index, file] of dropped?.files.entries() ?? []) packed.set(file, record.folders[index]);
  return { start: JSON.parse(sessionStorage.getItem(CHOICES) ?? "null"), dropped, lostFiles: Boolean(key && !dropped) };
}

/** @type {(ask: (store: IDBObjectStore) => IDBRequest) => Promise<any>} null if the browser refuses, as when it is full */
function inDatabase(ask) {
  return track(new Promise((resolve) => {
    const opening = indexedDB.open(FILE_DATABASE);
    opening.addEventListener("upgradeneeded", () => opening.result.createObjectStore("files"));
    opening.addEventListener("error", () => resolve(null));
    opening.addEventListener("success", () => {
      const transaction = opening.result.transaction("files", "readwrite");
      const request = ask(transaction.objectStore("files"));
      transaction.addEventListener("complete", () => resolve(request.result));
      transaction.addEventListener("abort", () => resolve(null));
      opening.result.close();
    });
  }));
}
