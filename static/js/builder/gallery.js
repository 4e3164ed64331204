// The templates in static/gallery. Each has its form in NAME.json, and sample rows in NAME.jsonl.

import { UNREACHABLE } from "../api.js";
import { actionButton, element, svgElement } from "../dom.js";
import { holdsFiles } from "../fields/values.js";
import { language } from "../i18n/language.js";
import { t } from "../i18n/messages.js";
import { trackedFetch } from "../readiness.js";
import { staticURL } from "../static-url.js";

export const TEMPLATES = {
  classify: ["classify-text", "moderate", "entailment", "intent-slots", "check-caption"],
  mark: ["named-entities", "relations", "question-answering", "translation-errors", "post-edit"],
  judge: ["grade-reply", "compare-replies", "rate-replies", "rank-replies", "rate-chat", "check-agent", "check-rag", "write-reply"],
  listen: ["transcribe", "check-transcript", "speaker-turns", "sound-events", "listening-test"],
};

/** @typedef {{row: Record<string, any>, files: File[]}} Samples the first row, and the table with the files it names */
/** @typedef {import("./form-file.js").Plan & {template?: string, samples?: Samples}} Start what a form is built from */

/** @param {(template: string) => void} onChoose */
export function galleryItems(onChoose) {
  const item = (/** @type {string} */ template) => {
    const name = element("strong", {}, t(`gallery.name.${template}`));
    const text = element("span", { class: "muted" }, t(`gallery.text.${template}`));
    const href = staticURL(`gallery/pictures.svg#${template}`);
    const picture = svgElement("svg", { viewBox: "0 0 200 72", "aria-hidden": "true" }, svgElement("use", { href }));
    return element("li", {}, actionButton(null, [picture, name, " ", text], () => onChoose(template), { value: template }));
  };
  return Object.entries(TEMPLATES).flatMap(([group, names]) =>
    [element("h3", {}, t(`gallery.group.${group}`)), element("ul", {}, names.map(item))]);
}

/** @type {(template: string) => Promise<Start>} */
export async function loadTemplate(template) {
  const [settings, table] = await Promise.all([load(`${template}.json`), load(`${template}.jsonl`)]);
  /** @type {Start} */
  const plan = JSON.parse(await settings.text());
  if (language !== "en") translate(plan, JSON.parse(await (await load(`../locales/gallery/${language}.json`)).text()));
  const rows = (await table.text()).trim().split("\n").map((line) => JSON.parse(line));
  const names = plan.form.fields.filter(holdsFiles).flatMap(({ name }) => rows.flatMap((row) => row[name]));
  const files = [table, ...(await Promise.all(names.map(load)))];
  return { ...plan, template, name: t(`gallery.name.${template}`), samples: { row: rows[0], files } };
}

/** @type {(plan: Start, texts: Record<string, string>) => void} rewords all that people read, but no column's name */
function translate(plan, texts) {
  const own = (/** @type {any} */ text) => texts[text] ?? text;
  /** @type {(members: any, change: (member: [string, any]) => any[]) => any} */
  const mapped = (members, change) => Object.fromEntries(Object.entries(members).map(change));
  plan.guidelines = own(plan.guidelines);
  for (const part of [...plan.form.fields, ...plan.form.questions]) part.title = own(part.title);
  for (const question of plan.form.questions) {
    question.labels &&= question.labels.map(own);
    question.label_descriptions &&= mapped(question.label_descriptions, (member) => member.map(own));
    question.scale_ends &&= mapped(question.scale_ends, ([end, text]) => [end, own(text)]);
    question.when &&= mapped(question.when, ([name, answers]) => [name, answers.map(own)]);
  }
}

/** @param {string} name */
async function load(name) {
  const response = await trackedFetch(staticURL(`gallery/${name}`)).catch(() => null);
  if (!response?.ok) throw new Error(UNREACHABLE);
  const content = await response.blob();
  return new File([content], name, { type: content.type });
}
