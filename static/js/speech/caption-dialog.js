import { element, saveFile } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";

/**
 * Shows a caption file as text, and downloads it with the user's corrections.
 *
 * @param {import("../api.js").API} api
 * @param {string} url
 * @param {string} name
 */
export async function openCaptionDialog(api, url, name) {
  const text = await (await api.file(url)).text();
  const input = element("textarea", { name: "captions", rows: 16, dir: "auto" }, text);
  await openFormDialog({
    title: name,
    content: [field(t("speech.step.captions"), input), element("p", { class: "hint" }, t("speech.captions.edit-hint"))],
    action: t("speech.captions.download"),
    draftName: url,
    submit: () => saveFile(URL.createObjectURL(new Blob([input.value], { type: "application/octet-stream" })), name),
  });
}
