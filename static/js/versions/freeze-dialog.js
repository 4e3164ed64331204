import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { countImportedSplits, SplitFields } from "./split-fields.js";

/**
 * Freezes the settled tasks that match a filter as a version.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {{title: string, explanation: string, filter: object}} subject
 * @returns {Promise<{version: any, outcome: string} | null>} null if the user cancelled
 */
export async function askToFreeze(page, { title, explanation, filter }) {
  const { api, path, project } = page;
  const [{ versions }, imported] = await Promise.all([api.get(`${path}/versions`), countImportedSplits(page)]);
  const latest = versions.findLast((/** @type {any} */ version) => !version.filter) ?? versions.at(-1);
  const fields = new SplitFields(project, imported, latest);
  async function submit() {
    const version = await api.post(`${path}/versions`, { ...fields.draft, filter });
    return { version, outcome: describeFreezing(version, versions) };
  }
  const validation = { check: () => fields.check(), fields: { ratios: "train" } };
  const content = [element("p", {}, explanation), fields.element];
  return openFormDialog({ title, content, action: t("freeze.submit"), submit, ...validation });
}

/** @type {(version: any, earlier: any[]) => string} freezing returns an earlier version if it has the same content */
export function describeFreezing({ id, name, examples: count }, earlier) {
  return t(earlier.some((version) => version.id === id) ? "freeze.unchanged" : "freeze.done", { name, count });
}
