import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { showToast } from "../ui/toast.js";
import { FormDraft } from "../ui/unsaved.js";

const LISTS = ["speaker_tags", "tags", "glossary"];
const STALE = 412;

/** A section in which a lead edits the tags, speaker tags and glossary. It is hidden unless answers are transcripts. */
export function transcriptionAidsForm(api, project) {
  const content = element("div");
  const section = element(
    "section",
    { class: "stack readable", id: "transcription-aids", "aria-labelledby": "aids-title" },
    element("h2", { id: "aids-title" }, t("aids.title")),
    element("p", { class: "muted" }, t("aids.introduction")),
    content,
  );
  const path = `/projects/${project.id}/transcription-aids`;
  const load = () =>
    api.getWithETag(path).then(
      (saved) => showForm(content, { api, path, saved }),
      (error) => new Notice(content).showError(error, load),
    );
  section.hidden = project.answer_shape !== "text";
  if (!section.hidden) load();
  return section;
}

/** @param {{saved: {body: object, etag: string}}} options `saved`: the aids that the form starts from */
function showForm(container, { api, path, saved }) {
  const form = element(
    "form",
    { class: "stack", novalidate: true },
    element("div", { class: "columns" }, LISTS.map(listField)),
    element(
      "label",
      { class: "check" },
      element("input", { type: "checkbox", name: "suggests_settled_words", "aria-describedby": "aids-words-hint" }),
      element("span", {}, t("aids.settled-words")),
    ),
    element("p", { class: "hint", id: "aids-words-hint" }, t("aids.settled-words-hint")),
    element("div", { class: "row" }, element("button", { class: "button" }, t("aids.save"))),
  );
  container.replaceChildren(form);
  fill(form, saved.body);
  const draft = new FormDraft(form, "transcription-aids");
  new Form(form, {
    async submit() {
      try {
        saved = await api.putWithETag(path, read(form), saved.etag);
      } catch (error) {
        if (error.status !== STALE) throw error;
        const latest = await api.getWithETag(path);
        fill(form, merge(saved.body, read(form), latest.body));
        saved = latest;
        throw new Error(t("aids.merged"));
      }
      fill(form, saved.body);
      draft.markSaved();
      showToast(t("aids.saved"));
    },
  });
}

function listField(name) {
  const key = name.replace("_", "-");
  const id = `aids-${key}`;
  return element(
    "div",
    { class: "field" },
    element("label", { for: id }, t(`aids.label.${key}`)),
    element("textarea", { class: "input said", id, name, rows: 6, dir: "auto", spellcheck: "false" }),
    element("p", { class: "hint" }, t(`aids.hint.${key}`)),
  );
}

function fill({ elements }, aids) {
  for (const name of LISTS) elements[name].value = aids[name].join("\n");
  elements.suggests_settled_words.checked = aids.suggests_settled_words;
}

function read({ elements }) {
  const lines = (name) => elements[name].value.split("\n").map((line) => line.trim()).filter(Boolean);
  return {
    ...Object.fromEntries(LISTS.map((name) => [name, lines(name)])),
    suggests_settled_words: elements.suggests_settled_words.checked,
  };
}

/** Applies the changes from `base` to `mine` to what somebody else has saved since. */
function merge(base, mine, theirs) {
  const list = (name) => {
    const [before, after] = [new Set(base[name]), new Set(mine[name])];
    const kept = theirs[name].filter((entry) => after.has(entry) || !before.has(entry));
    return [...new Set([...kept, ...mine[name].filter((entry) => !before.has(entry))])];
  };
  const { suggests_settled_words } = mine.suggests_settled_words === base.suggests_settled_words ? theirs : mine;
  return { ...Object.fromEntries(LISTS.map((name) => [name, list(name)])), suggests_settled_words };
}
