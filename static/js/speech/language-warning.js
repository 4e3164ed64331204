import { element } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { languageName } from "../sources/languages.js";
import { noticeBox } from "../ui/notice.js";
import { busyButton } from "../ui/row-action.js";
import { showToast } from "../ui/toast.js";

const MAX_NAMES = 3;

/**
 * A warning for each pair of a stated language and another that Whisper heard, with a button to correct it.
 *
 * @param {import("./state.js").Page} page
 * @param {import("./state.js").Mismatch[]} mismatches
 * @param {() => Promise<unknown>} onChange
 */
export function languageWarnings({ api, path }, mismatches, onChange) {
  const pairOf = (/** @type {import("./state.js").Mismatch} */ { stated, detected }) => `${stated} ${detected}`;
  return [...new Set(mismatches.map(pairOf))].map((pair) => {
    const files = mismatches.filter((file) => pairOf(file) === pair);
    const [{ stated, detected }] = files;
    const values = { count: files.length, stated: languageName(stated), detected: languageName(detected) };
    const names = files.slice(0, MAX_NAMES).map(({ filename }) => filename);
    if (files.length > MAX_NAMES) names.push(t("speech.more-files", { number: files.length - MAX_NAMES }));
    const correct = async () => {
      const sources = files.map(({ source }) => source);
      const { changed } = await api.post(`${path}/source-language`, { language: detected, sources });
      showToast(t("sources.set-language.done", { number: changed }));
      await onChange();
    };
    const text = [
      element("p", {}, element("b", {}, t("speech.mismatch", values))),
      element("p", {}, t("speech.mismatch.text", { names: formatList(names) })),
    ];
    return noticeBox("warn", "status", text, busyButton("button small", t("speech.mismatch.correct", values), correct));
  });
}
