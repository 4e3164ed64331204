import { columns, element, flexRow } from "../dom.js";
import { t } from "../i18n/messages.js";
import { checkbox, field, lines, section } from "../settings/controls.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { showToast } from "../ui/toast.js";
import { shapeOf } from "./shapes.js";

const LISTS = ["speaker_tags", "tags", "glossary"];
const STALE = 412;

/** A section in which a lead edits the tags, speaker tags and glossary. It is hidden unless answers are transcripts. */
export function transcriptionAidsForm(api, project) {
  const content = element("div");
  const topic = section(t("aids.title"), t("aids.introduction"), content);
  topic.id = "transcription-aids";
  const path = `/projects/${project.id}/transcription-aids`;
  const load = async () => showForm(content, { api, path, saved: await api.getWithETag(path) });
  topic.hidden = !shapeOf(project).isTranscript;
  if (!topic.hidden) new Notice(content).loading(load);
  return topic;
}

/** @param {{saved: {body: object, etag: string}}} options `saved`: the aids that the form starts from */
function showForm(container, { api, path, saved }) {
  const form = element(
    "form",
    { class: "stack", novalidate: true },
    columns(LISTS.map(listField)),
    checkbox("suggests_settled_words", t("aids.settled-words")),
    element("p", { class: "hint" }, t("aids.settled-words-hint")),
    flexRow(element("button", { class: "button" }, t("aids.save"))),
  );
  container.replaceChildren(form);
  fill(form, saved.body);
  new Form(form, {
    draftName: "transcription-aids",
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
      showToast(t("aids.saved"));
    },
  });
}

function listField(name) {
  const key = name.replace("_", "-");
  const hint = t(`aids.hint.${key}`);
  return field(name, t(`aids.label.${key}`), { tag: "textarea", rows: 6, dir: "auto", spellcheck: "false", hint });
}

function fill({ elements }, aids) {
  for (const name of LISTS) elements[name].value = aids[name].join("\n");
  elements.suggests_settled_words.checked = aids.suggests_settled_words;
}

function read({ elements }) {
  return {
    ...Object.fromEntries(LISTS.map((name) => [name, lines(elements[name].value)])),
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
