// Where a version's report and its exported files are.

import { pageURL } from "../frame/project-nav.js";

/**
 * @param {{id: number}} project
 * @param {string} version its name
 * @param {{since?: string}} [query] the version to compare with, instead of its parent
 */
export function reportURL(project, version, query = {}) {
  return pageURL(project, "export", { show: "report", version, ...query });
}

/** @type {(page: import("../frame/project-page.js").ProjectPage, job: Record<string, any>) => string} of an export's ZIP file */
export function archiveURL({ api, path }, job) {
  return api.url(`${path}/versions/${job.version}/archives/${job.export_name}`);
}
