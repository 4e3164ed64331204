import { t } from "../i18n/messages.js";
import { track } from "../readiness.js";
import { staticURL } from "../static-url.js";

const pending = new Map();
let worker = null;
let lastID = 0;

/** Runs one of the operations in worker/worker.js. The page's players share one worker. */
export function runInWorker(operation, request) {
  worker ??= startWorker();
  lastID += 1;
  worker.postMessage({ id: lastID, operation, request });
  return track(new Promise((resolve, reject) => pending.set(lastID, { resolve, reject })));
}

function startWorker() {
  const started = new Worker(staticURL("js/player/worker/worker.js"), { type: "module" });
  started.addEventListener("message", ({ data: { id, result, error } }) => {
    if (error === undefined) pending.get(id).resolve(result);
    else pending.get(id).reject(new Error(t("player.unreadable"), { cause: error }));
    pending.delete(id);
  });
  // The script did not load. The next request tries again.
  started.addEventListener("error", () => {
    worker = null;
    for (const { reject } of pending.values()) reject(new Error(t("api.unreachable")));
    pending.clear();
  });
  return started;
}
