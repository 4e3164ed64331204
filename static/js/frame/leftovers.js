// What a user's work leaves in the browser must not reach the next user of it.

/** Drafts of answers, resumable uploads (whose keys name files and speakers), and the wish to see annotators' names. */
const LOCAL_PREFIXES = ["quorum.draft.", "upload ", "quorum.review."];
const TAB_USER = "quorum.user";
/** Holds the files of an unfinished set-up. */
export const FILE_DATABASE = "quorum.files";

/** Clears what is left at logging out. Unsent answers and preferences stay, under their user's id. */
export function clearLeftovers() {
  for (const key of Object.keys(localStorage)) {
    if (LOCAL_PREFIXES.some((prefix) => key.startsWith(prefix))) localStorage.removeItem(key);
  }
  sessionStorage.clear();
  indexedDB.deleteDatabase(FILE_DATABASE);
}

/** Drops this tab's drafts of forms if they are another user's, whose session ended without logging out. */
export function claimTab(user) {
  if (sessionStorage.getItem(TAB_USER) !== String(user.id)) sessionStorage.clear();
  sessionStorage.setItem(TAB_USER, user.id);
}
