import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field } from "../settings/controls.js";
import { cuttingFields, DETAILS, subjectField } from "../sources/cutting.js";
import { sortOf } from "../sources/file-sorts.js";
import { languageOptions } from "../sources/languages.js";

/**
 * What was entered in `uploadFields`.
 *
 * @param {Record<string, any>} inputs
 * @returns {Record<string, string>}
 */
export function uploadChoices(inputs) {
  const valueOf = (/** @type {HTMLInputElement=} */ input) => (input && !input.disabled ? input.value.trim() : "");
  const entries = [...DETAILS, "cut", "stream", "as", "author"].map((name) => [name, valueOf(inputs[name])]);
  return { ...Object.fromEntries(entries), channels: inputs.channels?.checked ? inputs.channels.value : "" };
}

/**
 * The fields that describe dropped files and say how to cut them. A table has none.
 *
 * @param {import("./dropped-files.js").Dropped} dropped
 * @returns {HTMLElement[]}
 */
export function uploadFields({ sort, files, companions, previews: [preview] }) {
  if (preview && !(preview.tool && files.some((file) => sortOf(file) === "archive"))) return [];
  const recordings = sort === "recording" || preview?.media === "audio";
  const transcripts = preview
    ? recordings && preview.tool !== "files" && preview.subjects.includes("annotations")
    : companions.some((file) => sortOf(file) !== "text");
  const texts = sort === "text" || (preview?.tool === "files" && !recordings);
  const mayState = (preview && preview.tool !== "files") || transcripts;
  const hint = t(mayState ? "start.language-stated" : recordings ? "start.language-spoken" : "start.language-hint");
  const details = DETAILS.filter((name) => name !== "language").map((name) =>
    field(name, t(`sources.${name}`), { maxlength: 200, dir: "auto" }),
  );
  const isCorpus = Boolean(preview?.roles.audio);
  return [
    field("language", t("sources.language"), { list: "languages", maxlength: 200, hint }),
    element("datalist", { id: "languages" }, languageOptions()),
    ...(isCorpus ? [subjectField(t("cut.as-corpus"))] : []),
    ...(!isCorpus && (recordings || texts) ? cuttingFields({ recordings, texts, transcripts }) : []),
    element("details", {}, element("summary", {}, t("start.details")), element("div", { class: "stack" }, details)),
  ];
}
