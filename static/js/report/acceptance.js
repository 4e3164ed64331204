// Accepting a problem with a reason, and the list of what was accepted.

import { actionButton, element } from "../dom.js";
import { formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { buildForm } from "../ui/form.js";
import { rowAction } from "../ui/row-action.js";
import { said } from "../ui/said.js";
import { problemName } from "./checks.js";

/**
 * @typedef {object} Decisions
 * @property {{id: number, problem: string, reason: string, author: string, created_at: string}[]} accepted
 * @property {(draft: object) => Promise<unknown>} [accept] missing, like `reopen`, if the user may only look
 * @property {(id: number) => Promise<unknown>} [reopen]
 */

const MAX_REASON_LENGTH = 500;

/**
 * @param {HTMLElement} article the problem's, which gets the form
 * @param {(reason: string) => Promise<unknown>} accept
 */
export function acceptButton(article, accept) {
  const button = actionButton("button small quiet", t("problem.accept"), () => {
    const input = element("input", { name: "reason", required: true, maxlength: MAX_REASON_LENGTH, dir: "auto" });
    const cancel = actionButton("button quiet", t("common.cancel"), () => {
      form.remove();
      button.hidden = false;
      button.focus();
    });
    const hint = element("p", { class: "hint" }, t("problem.accept.hint"));
    const form = buildForm([field(t("problem.accept.why"), input, hint)], {
      action: t("problem.accept.submit"),
      buttons: cancel,
      async submit() {
        await accept(input.value);
      },
    }).element;
    button.hidden = true;
    article.append(form);
    input.focus();
  });
  return button;
}

/**
 * What people have accepted on the page, and then what a settings file accepts.
 *
 * @param {import("./checks.js").Report} report
 * @param {Decisions} decisions
 */
export function acceptedList({ checks }, { accepted, reopen }) {
  const byPeople = accepted.map(({ id, problem, reason, author, created_at: time }) => {
    const name = problemName(problem);
    const undo = reopen && rowAction(t("problem.reopen"), `${t("problem.reopen")}: ${name}`, () => reopen(id));
    return entry(name, t("problem.accepted-by", { author, date: formatDate(time) }), " ", said(reason), " ", undo);
  });
  const byFile = checks.flatMap(({ id, findings = [] }) =>
    findings
      .filter((finding) => finding.accepted && !accepted.some(({ reason }) => reason === finding.reason))
      .map(({ column, reason }) => entry([problemName(id), column].filter(Boolean).join(" · "), said(reason ?? ""))),
  );
  const count = byPeople.length + byFile.length;
  const summary = element("summary", {}, t("problem.accepted", { count }));
  return count > 0 && element("details", { open: true }, summary, element("ul", {}, byPeople, byFile));
}

/** @type {(name: string, ...content: unknown[]) => HTMLElement} */
const entry = (name, ...content) => element("li", {}, element("b", {}, element("bdi", {}, name), ". "), content);
