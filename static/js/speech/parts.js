// The wording and the small layouts that the steps share.

import { element, flexRow, tightStack } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { locale } from "../i18n/language.js";
import { t } from "../i18n/messages.js";
import { copyButton } from "../ui/copy-button.js";

/** @param {unknown[]} content */
export const paragraph = (...content) => element("p", {}, content);

/** @param {unknown[]} content */
export const muted = (...content) => element("p", { class: "muted" }, content);

/**
 * A sentence, with buttons at the end of its line.
 *
 * @param {unknown} text
 * @param {unknown[]} buttons
 */
export function briefLine(text, ...buttons) {
  return element("div", { class: "row brief" }, paragraph(text), element("div", { class: "row" }, buttons));
}

/** @type {(project: object, page: string, text: string, look?: string) => HTMLElement} */
export function pageButton(project, page, text, look = "") {
  return element("a", { class: `button ${look}`, href: pageURL(project, page) }, text);
}

/** @type {(text: string, command: string) => HTMLElement} */
export function installAdvice(text, command) {
  return tightStack(paragraph(text), flexRow(element("code", { dir: "ltr" }, command), copyButton(command)));
}

/**
 * "Whisper base" for `openai/whisper-base`, and "Your own model" for one that was trained here.
 *
 * @param {string} name
 * @param {import("./state.js").Training[]} [trainings]
 */
export function modelName(name, trainings = []) {
  if (trainings.some(({ model }) => model === name)) return t("speech.step.training");
  return name.replace(/^openai\/whisper-/, "Whisper ");
}

/**
 * A rounded time for a sentence, such as "12 minutes".
 *
 * @param {number} seconds
 */
export function roughTime(seconds) {
  /** @type {(value: number, unit: string, digits?: number) => string} */
  const format = (value, unit, digits = 0) =>
    value.toLocaleString(locale, { style: "unit", unit, unitDisplay: "long", maximumFractionDigits: digits });
  if (seconds < 60) return format(seconds, "second");
  return seconds < 90 * 60 ? format(seconds / 60, "minute") : format(seconds / 3600, "hour", 1);
}

/** @param {number} seconds an estimate, which is not exact enough to count seconds */
export const waitingTime = (seconds) => roughTime(Math.max(60, seconds));
