// Names what is compared after the data's own columns. Only for results, because a name would sway a vote.

import { comparedFields, optionFields } from "../fields/values.js";
import { t } from "../i18n/messages.js";

/** @typedef {import("../fields/values.js").Form} Form */

/** @type {(page: import("../frame/project-page.js").ProjectPage) => Promise<Form>} with those names as its titles */
export async function formWithDataNames({ api, path, project }) {
  /** @type {Form} */
  const form = project.form;
  const compared = comparedFields(form);
  // A plain comparison calls its fields `a` and `b`, whatever the table did.
  const names = compared.includes("a") ? (await api.get(`${path}/task-search/choices`)).column_names : {};
  const nameOf = (/** @type {string} */ name) => (Object.hasOwn(names, name) ? names[name] : name);
  const fields = form.fields.map((field) => {
    const title = nameOf(field.name).replace(/^[ab]$/, (/** @type {string} */ side) => side.toUpperCase());
    return compared.includes(field.name) ? { ...field, title } : field;
  });
  return { ...form, fields };
}

/** @type {(form: Form, name: string) => string} for a result of `formWithDataNames` */
export function columnName(form, name) {
  return (comparedFields(form).includes(name) && form.fields.find((field) => field.name === name)?.title) || name;
}

/** @type {(form: Form, question: any, answer: string) => string} what an answer to a comparison prefers */
export function winnerName(form, question, answer) {
  const [sides, position] = [optionFields(question), ["a", "b"].indexOf(answer)];
  if (position < 0) return t("tasks.neither");
  return sides.length === 2 ? columnName(form, sides[position]) : answer.toUpperCase();
}

/** @type {(form: Form, question: any, answer: string) => string} the same as a sentence */
export function winnerText(form, question, answer) {
  return answer === "tie" ? t("kind.pair.tie") : t("tasks.better", { name: winnerName(form, question, answer) });
}
