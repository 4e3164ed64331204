// A person's own snippets: texts that they type often, and insert by key in any project.

import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { preference, setPreference } from "../keys/preferences.js";

const MAX_SNIPPETS = 9;
const MAX_LENGTH = 200;

export function snippets() {
  return preference("snippets", []).slice(0, MAX_SNIPPETS).map(String);
}

/** A field with one snippet per line. It saves as it is left, unless it is past a limit. */
export function snippetEditor() {
  const limits = { max: MAX_SNIPPETS, length: MAX_LENGTH };
  const hint = element("p", { class: "hint", id: "snippets-hint", "aria-live": "polite" });
  const field = element("textarea", {
    class: "input said", id: "snippets", rows: 3, dir: "auto", "aria-describedby": hint.id,
  });
  const lines = () => field.value.split("\n").map((line) => line.trim()).filter(Boolean);
  const fits = () => lines().length <= MAX_SNIPPETS && lines().every((line) => line.length <= MAX_LENGTH);
  const validate = () => {
    field.setAttribute("aria-invalid", String(!fits()));
    hint.className = fits() ? "hint" : "error";
    hint.textContent = fits() ? t("answers.snippets.hint", limits) : t("answers.snippets.too-many", limits);
  };
  field.value = snippets().join("\n");
  validate();
  field.addEventListener("input", validate);
  field.addEventListener("change", () => fits() && setPreference("snippets", lines()));
  const label = element("label", { for: field.id }, t("answers.snippets.label"));
  return element("div", { class: "field" }, label, field, hint);
}
