// The jobs in static/gallery. Each has its form in JOB.json, and sample rows in JOB.jsonl.

import { UNREACHABLE } from "../api.js";
import { element } from "../dom.js";
import { holdsFiles } from "../fields/values.js";
import { t } from "../i18n/messages.js";

export const JOBS = [
  "rate-chat", "compare-replies", "check-rag", "write-reply", "question-answering", "entailment",
  "post-edit", "intent-slots", "moderate", "check-transcript", "listening-test", "check-caption",
  "rank-replies", "relations", "translation-errors", "speaker-turns", "sound-events",
];

/** @typedef {{row: Record<string, any>, files: File[]}} Samples the first row, and the table with the files it names */
/** @typedef {import("./form-file.js").Plan & {job?: string, samples?: Samples}} Start what a form is built from */

/** @param {(job: string) => void} onChoose */
export function galleryItems(onChoose) {
  return JOBS.map((job) => {
    const name = element("strong", {}, t(`gallery.name.${job}`));
    const text = element("span", { class: "muted" }, t(`gallery.text.${job}`));
    const properties = { type: "button", value: job, on: { click: () => onChoose(job) } };
    return element("li", {}, element("button", properties, name, " ", text));
  });
}

/** @type {(job: string) => Promise<Start>} */
export async function loadJob(job) {
  const [settings, table] = await Promise.all([load(`${job}.json`), load(`${job}.jsonl`)]);
  /** @type {Start} */
  const plan = JSON.parse(await settings.text());
  const rows = (await table.text()).trim().split("\n").map((line) => JSON.parse(line));
  const names = plan.form.fields.filter(holdsFiles).flatMap(({ name }) => rows.flatMap((row) => row[name]));
  const files = [table, ...(await Promise.all(names.map(load)))];
  return { ...plan, job, name: t(`gallery.name.${job}`), samples: { row: rows[0], files } };
}

/** @param {string} name */
async function load(name) {
  const response = await fetch(new URL(`../../gallery/${name}`, import.meta.url)).catch(() => null);
  if (!response?.ok) throw new Error(UNREACHABLE);
  const content = await response.blob();
  return new File([content], name, { type: content.type });
}
