// A project's files: uploading recordings and texts, importing tables, the list of what has arrived, and storage.

import { byId } from "./dom.js";
import { openProjectPage } from "./frame/project-page.js";
import { JobList } from "./jobs/job-list.js";
import { ImportForm } from "./sources/import-form.js";
import { languageButton } from "./sources/language-button.js";
import { startLabelingStep } from "./sources/next-step.js";
import { s3ImportButton } from "./sources/s3-import.js";
import { SourceTable } from "./sources/source-table.js";
import { enableUploadForm } from "./sources/upload-form.js";
import { UploadQueue } from "./sources/upload-queue.js";
import { showUploadRequirements } from "./sources/upload-requirements.js";
import { showStorage } from "./storage/storage-section.js";
import { FoldedSection } from "./ui/folded-section.js";

await openProjectPage("sources", (page) => {
  const reload = () => refresher.now();
  const files = new SourceTable(page, reload);
  const storage = new FoldedSection("storage", (notice) => showStorage({ ...page, notice }, reload));
  const views = [files, storage, new JobList(page, reload, (id) => files.nameOf(id))];
  if (page.may("curate")) {
    let hasAdded = false;
    const onAdded = () => {
      hasAdded = true;
      refresher.soon();
    };
    const queue = new UploadQueue(page, onAdded);
    enableUploadForm(page.project, queue, new ImportForm(page, onAdded));
    byId("drop").append(s3ImportButton(page, onAdded));
    byId("source-search").after(languageButton(page, reload, () => byId("source-search").value));
    const requirements = { load: async () => void (await showUploadRequirements(page, byId("demands"))) };
    views.push(requirements, startLabelingStep(page, () => hasAdded && !queue.isBusy));
    byId("adding").hidden = false;
  }
  const refresher = page.keepFresh(...views);
});
