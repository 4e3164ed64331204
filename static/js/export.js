// Exports a project's labels: what to train, how the rows are split, the report of the checks, and earlier exports.

import { showOriginNotice } from "./check/origin-notice.js";
import { byId } from "./dom.js";
import { Delivery } from "./export/delivery.js";
import { ExportTable } from "./export/export-table.js";
import { deliveryHeadline, readyHeadline, showExportHeadline } from "./export/headline.js";
import { Plan } from "./export/plan.js";
import { loadState } from "./export/state.js";
import { openProjectPage } from "./frame/project-page.js";
import { JobList } from "./jobs/job-list.js";
import { VersionReport } from "./report/version-report.js";
import { isActive } from "./versions/verdict.js";

await openProjectPage("export", (page) => {
  /** @type {import("./export/state.js").State | null} */
  let state = null;
  const reload = () => refresher.now();
  /** @type {VersionReport} */
  const report = new VersionReport(page, reload, (version) => delivery.retry(version));
  const delivery = new Delivery(page, report, reload);
  const plan = new Plan(page, delivery, reload, showHeadline);
  const table = new ExportTable(page, reload, (version) => plan.useVersion(version));

  function showHeadline() {
    if (state === null) return;
    const { outcome } = delivery;
    const ofDelivery = outcome && deliveryHeadline(outcome, report.headline);
    showExportHeadline(byId("headline"), ofDelivery ?? report.headline ?? readyHeadline(page, state, plan.rows, plan.summary));
  }

  async function load() {
    const loaded = await loadState(page);
    // A response that arrives late may lack the newest export, or still have a deleted one.
    if (state === null || loaded.requestedAt >= state.requestedAt) {
      state = loaded;
      await delivery.show(state);
      // The card and the table take their verdict from a report that has been read.
      await report.show(state).finally(() => Promise.all([plan.show(loaded), table.show(loaded)]));
      showHeadline();
    }
    const isBusy = state.jobs.some(isActive);
    // A job's progress raises no events.
    if (isBusy) setTimeout(() => refresher.soon());
    return isBusy;
  }

  showOriginNotice(page);
  const refresher = page.keepFresh({ load }, new JobList(page, reload));
});
