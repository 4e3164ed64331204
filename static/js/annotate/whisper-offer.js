import { byId, element } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { languageName } from "../sources/languages.js";

/**
 * Tells a manager who types transcripts that Whisper could, or that Whisper was given the wrong language.
 *
 * @param {import("../api.js").API} api
 * @param {any} project
 */
export async function offerWhisper(api, project) {
  if (!mayOpen(project, "speech")) return;
  // Labeling works without this advice, and the desk itself reports a lost connection.
  const status = await api.get(`/projects/${project.id}/model`).catch(() => null);
  const link = (/** @type {string} */ text) => element("a", { href: pageURL(project, "speech") }, text);
  if (status?.model === null) byId("whisper-offer").append(link(t("progress.next.whisper.title")));
  const mismatch = status?.language_mismatches[0];
  if (!mismatch) return;
  const text = t("desk.other-language", { name: mismatch.filename, language: languageName(mismatch.detected) });
  const content = [element("p", {}, text), link(t("sources.set-language"))];
  byId("notice").before(element("div", { class: "notice warn" }, content));
}
