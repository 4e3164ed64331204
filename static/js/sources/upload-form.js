import { byId, element } from "../dom.js";
import { locale } from "../i18n/language.js";
import { FormDraft } from "../ui/unsaved.js";

const SUGGESTED_LANGUAGES = ["en", "de", "es", "fr", "it", "pt", "ru", "zh", "ja", "ar", "hi"];
/** Files that can only be imported. CSV and JSONL can also be uploaded, as texts to be cut into passages. */
const TABLE_NAME = /\.(json|parquet|pq|parq|arrow|ipc|feather|xlsx|xlsm)$/i;

/**
 * Sets up the drop zone, its buttons and the fields that describe the files.
 *
 * @param {UploadQueue} queue
 * @param {ImportForm} importForm
 */
export function enableUploadForm(queue, importForm) {
  const form = byId("upload-form");
  const draft = new FormDraft(form, "upload");
  const names = new Intl.DisplayNames(locale, { type: "language" });
  byId("languages").append(...SUGGESTED_LANGUAGES.map((value) => element("option", { value }, names.of(value))));
  form.addEventListener("submit", (event) => event.preventDefault());

  function upload(files) {
    if (files.length === 1 && TABLE_NAME.test(files[0].name)) return importForm.open(files[0]);
    const details = [...new FormData(form)].map(([name, value]) => [name, value.trim()]);
    queue.add(files, Object.fromEntries(details.filter(([, value]) => value !== "")));
    draft.markSaved();
  }

  onChoice(byId("choose-files"), byId("files"), upload);
  onChoice(byId("choose-table"), byId("import-file"), ([file]) => importForm.open(file));
  onDrop(byId("drop"), upload);
}

function onChoice(button, input, handler) {
  button.addEventListener("click", () => input.click());
  input.addEventListener("change", () => {
    const files = [...input.files];
    // Lets the same file be chosen again.
    input.value = "";
    if (files.length > 0) handler(files);
  });
}

function onDrop(zone, handler) {
  zone.addEventListener("dragover", (event) => {
    event.preventDefault();
    zone.classList.add("over");
  });
  zone.addEventListener("dragleave", (event) => {
    if (!zone.contains(event.relatedTarget)) zone.classList.remove("over");
  });
  zone.addEventListener("drop", (event) => {
    event.preventDefault();
    zone.classList.remove("over");
    if (event.dataTransfer.files.length > 0) handler([...event.dataTransfer.files]);
  });
}
