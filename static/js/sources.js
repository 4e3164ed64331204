// A project's files: uploading recordings and texts, importing tables, and the list of what has arrived.

import { byId } from "./dom.js";
import { openProjectPage } from "./frame/project-page.js";
import { JobList } from "./jobs/job-list.js";
import { ImportForm } from "./sources/import-form.js";
import { SourceTable } from "./sources/source-table.js";
import { enableUploadForm } from "./sources/upload-form.js";
import { UploadQueue } from "./sources/upload-queue.js";
import { UploadRequirements } from "./sources/upload-requirements.js";

await openProjectPage("sources", (page) => {
  const reload = () => refresher.now();
  const files = new SourceTable(page, reload);
  const views = [files, new JobList(page, reload, (id) => files.nameOf(id))];
  if (page.may("curate")) {
    enableUploadForm(new UploadQueue(page, () => refresher.soon()), new ImportForm(page, reload));
    views.push(new UploadRequirements(page.api, page.path));
    byId("adding").hidden = false;
  }
  const refresher = page.keepFresh(...views);
});
