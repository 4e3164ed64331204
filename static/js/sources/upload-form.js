import { byId } from "../dom.js";
import { t } from "../i18n/messages.js";
import { dropZone } from "../ui/drop-zone.js";
import { FormDraft } from "../ui/unsaved.js";
import { sortOf } from "./file-sorts.js";
import { languageOptions } from "./languages.js";

/**
 * Sets up the drop zone and the fields that describe the files. Tables go to their preview, and the rest is uploaded.
 *
 * @param {UploadQueue} queue
 * @param {ImportForm} importForm
 */
export function enableUploadForm(queue, importForm) {
  const form = byId("upload-form");
  const draft = new FormDraft(form, "upload");
  byId("languages").append(...languageOptions());
  form.addEventListener("submit", (event) => event.preventDefault());

  function upload(files) {
    const details = [...new FormData(form)].map(([name, value]) => [name, value.trim()]);
    queue.add(files, Object.fromEntries(details.filter(([, value]) => value !== "")));
    draft.markSaved();
  }

  function onFiles(files) {
    const others = files.filter((file) => sortOf(file) !== "table");
    if (others.length > 0) upload(others);
    importForm.add(files.filter((file) => sortOf(file) === "table"));
  }

  const zone = dropZone({ title: t("upload.drop"), hint: t("upload.formats"), button: t("upload.choose"), onFiles });
  zone.id = "drop";
  zone.querySelector("button").id = "choose-files";
  zone.querySelector("input").id = "files";
  zone.append(byId("demands"));
  form.prepend(zone);
  importForm.onCutInstead = (file) => upload([file]);
}
