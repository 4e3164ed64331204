import { element, tightStack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { explainProblem, problemEvidence } from "./problem.js";
import { readSettings } from "./settings-fields.js";

/** @typedef {{code: string, message: string, status: number | null, detail: string | null}} Problem */

/** @type {Record<string, string>} */
const FIELD_OF_PROBLEM = { unreachable: "url", address_not_allowed: "url", not_found: "url", unauthorized: "key" };

/** Tries the model of a form before it is saved. After a failure, the user may save it all the same. */
export class Trial {
  #api;
  #path;
  #status = element("p", { class: "hint", role: "status" }, t("model.trial.hint"));
  // It has no name, so that it is no part of a draft.
  #override = /** @type {HTMLInputElement} */ (element("input", { type: "checkbox" }));
  #overrideRow = element("label", { class: "check", hidden: true }, this.#override, t("model.trial.skip"));
  element = tightStack(this.#status, this.#overrideRow);

  /**
   * @param {import("../api.js").API} api
   * @param {string} path the model's API path
   */
  constructor(api, path) {
    this.#api = api;
    this.#path = `${path}/trials`;
  }

  /**
   * Returns the form's settings, or throws an error that names the field to check.
   *
   * @param {HTMLFormElement} form
   * @param {Record<string, unknown> | null} [saved] the current model, which is not tried again
   */
  async settingsOf(form, saved = null) {
    const settings = readSettings(form);
    if (this.#override.checked || (saved && isSameConnection(settings, saved))) return settings;
    this.#status.textContent = t("model.trial.running");
    const { problem } = await this.#api
      .post(this.#path, settings)
      .finally(() => (this.#status.textContent = t("model.trial.hint")));
    if (!problem) return settings;
    this.#overrideRow.hidden = false;
    const evidence = problemEvidence(problem)?.textContent;
    const message = explainProblem(problem) + (evidence ? ` (${evidence})` : "");
    throw Object.assign(new Error(message), { field: fieldOf(problem) });
  }
}

/**
 * @param {Record<string, unknown>} settings
 * @param {Record<string, unknown>} saved
 */
function isSameConnection(settings, saved) {
  const isSame = (/** @type {string} */ name) => (settings[name] ?? null) === (saved[name] ?? null);
  return !("key" in settings) && ["api", "url", "name", "key_variable", "label_config"].every(isSame);
}

/** @param {Problem} problem */
function fieldOf({ code, detail }) {
  // Servers refuse an unknown name with 404 or 400, like a wrong address or request, but then mention the model.
  const isAboutName = ["not_found", "rejected"].includes(code) && /\bmodel\b/i.test(detail ?? "");
  return isAboutName ? "name" : FIELD_OF_PROBLEM[code];
}
