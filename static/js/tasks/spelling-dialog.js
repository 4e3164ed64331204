import { columns, element, stack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { markAgainst } from "../review/differences.js";
import { checkbox, field } from "../settings/controls.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { said } from "../ui/said.js";
import { table } from "../ui/table.js";
import { actOnTasks, describeUnchanged } from "./task-actions.js";

const TYPING_PAUSE_MS = 400;

/**
 * @typedef {{changed: number, withheld: number, labeled_by_model: number, examples: {before: string, after: string}[]}}
 *   Preview
 */

/**
 * Replaces a spelling in all transcripts. The button only works while the preview shows what it would do.
 *
 * @param {import("./task-actions.js").Page} page
 * @param {() => void} [onChange]
 */
export async function openSpellingDialog(page, onChange = () => {}) {
  const text = { required: true, maxlength: 200, dir: "auto", spellcheck: "false", autocapitalize: "off" };
  const inputs = columns(["find", "replacement"].map((name) => field(name, t(`spelling.${name}`), text)));
  const status = element("p", { role: "status" });
  const examples = stack();
  const closing = openFormDialog({
    title: t("spelling.title"),
    content: [inputs, checkbox("match_case", t("spelling.match-case")), status, examples],
    action: t("spelling.replace"),
    submit: (own) => actOnTasks(page, { action: "replace_spelling", filter: {}, spelling: spellingIn(own) }, onChange),
  });
  const form = inputs.closest("form");
  const button = form.querySelector(".primary");
  let timer = 0;

  async function showPreview() {
    const requested = timer;
    try {
      const preview = await page.api.post(`${page.path}/spelling-preview`, spellingIn(form));
      if (requested !== timer) return;
      status.textContent = describePreview(preview);
      if (preview.changed > 0) examples.append(exampleTable(preview));
      button.disabled = preview.changed === 0;
    } catch (/** @type {any} */ error) {
      if (requested === timer) status.textContent = error.message;
    }
  }

  function startOver() {
    const { find, replacement } = spellingIn(form);
    clearTimeout(timer);
    timer = find && replacement ? setTimeout(showPreview, TYPING_PAUSE_MS) : 0;
    button.disabled = true;
    status.textContent = t("spelling.hint");
    examples.replaceChildren();
  }

  form.addEventListener("input", startOver);
  startOver();
  await closing;
  clearTimeout(timer);
}

/** @param {HTMLFormElement} form */
function spellingIn(form) {
  const data = new FormData(form);
  const text = (/** @type {string} */ name) => String(data.get(name)).trim();
  return { find: text("find"), replacement: text("replacement"), match_case: data.has("match_case") };
}

/** @param {Preview} preview */
function describePreview({ changed, examples, withheld, labeled_by_model }) {
  const left = Object.entries({ withheld, labeled_by_model }).filter(([, count]) => count > 0);
  return [
    changed > 0 ? t("spelling.changes", { count: changed }) : t("spelling.no-changes"),
    changed > examples.length && t("spelling.first", { number: examples.length }),
    ...left.map(([reason, count]) => describeUnchanged({ reason, count })),
  ].filter(Boolean).join(" ");
}

/** @param {Preview} preview */
function exampleTable({ examples }) {
  /** @type {(text: string, other: string) => HTMLElement} */
  const marked = (text, other) => said(markAgainst(text, other, { isExact: true }), { tag: "p" });
  const rows = examples.map(({ before, after }) => [marked(before, after), marked(after, before)]);
  const result = table(t("spelling.preview"), [t("speech.example.before"), t("speech.example.after")], rows);
  result.classList.add("dense", "side-by-side");
  return result;
}
