// A folder that is dropped or chosen becomes one tar file, so that the server sees its files together and with their paths.

import { tar } from "./tar.js";

/** @typedef {{path: string, file: File}} Member */

/** @type {WeakMap<File, {name: string, files: File[], isFlat: boolean}>} the folder behind each archive */
export const packed = new WeakMap();

/**
 * The name that the user knows a file or a folder by.
 *
 * @param {File} file
 */
export function shownName(file) {
  return packed.get(file)?.name ?? file.name;
}

/**
 * @param {string} message the server's, which knows only the archive's name
 * @param {File} file
 */
export function withShownName(message, file) {
  return message.replaceAll(file.name, () => shownName(file));
}

/**
 * The files in a folder, or else the file itself.
 *
 * @param {File} file
 */
export function filesIn(file) {
  return packed.get(file)?.files ?? [file];
}

/**
 * The dropped files and folders. Call it while the drop event is being handled.
 *
 * @param {DataTransfer} transfer
 * @returns {Promise<File[]>}
 */
export function droppedFiles(transfer) {
  const items = [...transfer.items].filter(({ kind }) => kind === "file");
  return Promise.all(
    items.map(async (item) => {
      const entry = item.webkitGetAsEntry();
      if (!entry?.isDirectory) return /** @type {File} */ (item.getAsFile());
      return pack(entry.name, await membersOf(entry));
    }),
  );
}

/**
 * @param {File[]} files those of an input with `webkitdirectory`
 * @returns {File}
 */
export function chosenFolder(files) {
  const members = files.map((file) => ({ path: file.webkitRelativePath, file }));
  return pack(members[0].path.split("/")[0], members);
}

/**
 * The same folder always gives the same bytes, so that an upload can be resumed and a repeated one is recognised.
 *
 * @param {string} name
 * @param {Member[]} members
 */
export function pack(name, members) {
  const isHidden = (/** @type {Member} */ { path }) => path.includes("/.");
  const sorted = members.filter((member) => !isHidden(member)).sort((a, b) => (a.path < b.path ? -1 : 1));
  const archive = tar(`${name}.tar`, sorted);
  const isFlat = sorted.every(({ path }) => path.split("/").length <= 2);
  packed.set(archive, { name, files: sorted.map(({ file }) => file), isFlat });
  return archive;
}

/**
 * @param {FileSystemEntry} entry
 * @returns {Promise<Member[]>}
 */
async function membersOf(entry) {
  if (entry.isFile) {
    const file = await new Promise((...settle) => /** @type {FileSystemFileEntry} */ (entry).file(...settle));
    return [{ path: entry.fullPath.slice(1), file }];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  const members = [];
  // A reader gives a part of the entries at a time, and then none.
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const entries = await new Promise((...settle) => reader.readEntries(...settle));
    if (entries.length === 0) return members.flat();
    members.push(...(await Promise.all(entries.map(membersOf))));
  }
}
