import { byId, element } from "../dom.js";
import { WorkerNotice } from "../jobs/waiting.js";
import { DueList } from "./due-list.js";
import { ExportList } from "./export-list.js";
import { showKinds } from "./kind-table.js";
import { QuotaForm } from "./quota-form.js";
import { describeRules, hasRetention } from "./rule-descriptions.js";
import { RulesForm } from "./rules-form.js";
import { showSpeakerForm } from "./speaker-form.js";
import { StorageSettings } from "./storage-settings.js";
import { TombstoneList } from "./tombstone-list.js";
import { showTrainedModels } from "./trained-models.js";
import { showUsage } from "./usage.js";

const MEASURING_INTERVAL_MS = 3_000;

/**
 * Fills the section on storage: usage, stored exports, quota, upload and retention rules, and the log of erasures.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {() => Promise<unknown>} onChange reloads the whole page, whose files and upload rules change here too
 */
export async function showStorage(page, onChange) {
  const { session, api, project, path, notice, may } = page;
  const due = new DueList(api, path, { notice, mayConfirm: may("curate") });
  const tombstones = new TombstoneList(api, path, notice);
  const exportList = new ExportList(page, refresh);
  const workerNotice = new WorkerNotice(api, byId("use"));
  let timer = 0;

  async function refresh() {
    const lists = [due.load(), tombstones.load(), showTrainedModels(page, refresh)];
    const [storage] = await Promise.all([loadSizes(), ...lists]);
    return storage;
  }

  /** Shows the sizes, and loads them again until the server has measured everything. */
  async function loadSizes() {
    const [storage] = await Promise.all([api.get(`${path}/storage`), exportList.load()]);
    showUsage(byId("use"), storage);
    showKinds(byId("shares"), storage);
    workerNotice.watch(hasRetention(storage) ? ["retention"] : []);
    clearTimeout(timer);
    if (storage.measuring) timer = setTimeout(() => notice.attempt(loadSizes), MEASURING_INTERVAL_MS);
    return storage;
  }

  const storage = await refresh();
  const settings = new StorageSettings(api, path, onChange);
  const isActive = !project.archived_at;
  if (isActive && session.isAdmin) new QuotaForm(settings);
  if (isActive && may("curate")) new RulesForm(settings);
  else showRules(storage);
  await settings.load();
  if (may("people")) await showSpeakerForm(page, onChange);
  return { load: async () => void (await refresh()) };
}

function showRules(storage) {
  byId("rules").hidden = false;
  byId("rules").replaceChildren(...describeRules(storage).map((fact) => element("li", {}, fact)));
}
