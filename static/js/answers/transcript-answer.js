import { element, uniqueID } from "../dom.js";
import { t } from "../i18n/messages.js";
import { addToShortcuts } from "../keys/keys.js";
import { preferenceSwitch } from "../keys/preference-switch.js";
import { fixedKeyList } from "../keys/shortcuts-dialog.js";
import { languageTag } from "../ui/said.js";
import { questionText } from "./option.js";
import { snippetEditor } from "./snippets.js";
import { TagBar } from "./tag-bar.js";
import { insertWords } from "./text-editing.js";
import { UncertainWords } from "./uncertain-words.js";
import { WordPlayback } from "./word-playback.js";
import { WordSuggestions } from "./word-suggestions.js";

/** The input for a transcript, with the project's tags, the person's snippets and suggested words. */
export class TranscriptAnswer {
  static shape = "text";
  static isTyped = true;
  static isTranscript = true;

  parts;
  missingMessage = t("answers.missing.transcript");
  #field = element("textarea", {
    class: "input typed", rows: 3, dir: "auto", maxlength: 10_000, enterkeyhint: "send",
    autocomplete: "off", autocapitalize: "off", autocorrect: "off", spellcheck: "false",
  });
  #tags;
  #suggestions;
  #uncertain;
  #playback;

  constructor(project, { api, root, player, onChange, isInForm }) {
    this.#field.id = isInForm || document.getElementById("transcript") ? uniqueID("other-transcript") : "transcript";
    this.#field.addEventListener("input", onChange);
    this.#tags = new TagBar(root, (text) => insertWords(this.#field, text));
    this.#suggestions = new WordSuggestions(this.#field);
    this.#uncertain = new UncertainWords(this.#field, root);
    this.#playback = new WordPlayback(this.#field, root, player);
    const question = questionText(project, t("answers.question.transcript"));
    const label = element("label", { class: "muted", for: this.#field.id }, question);
    this.parts = [
      element(
        "div",
        { class: "stack tight transcript" },
        element("div", { class: "transcript-heading" }, label, this.#uncertain.legend, this.#playback.button),
        element("div", { class: "transcript-field" }, this.#field, this.#uncertain.overlay),
        this.#suggestions.element,
        this.#tags.element,
      ),
    ];
    addToShortcuts(root, transcriptSettings);
    if (api && project.id) this.#loadAids(api, `/projects/${project.id}`);
  }

  get value() {
    return this.#field.value.trim();
  }

  set isLocked(isLocked) {
    this.#field.readOnly = isLocked;
  }

  show({ language, suggestion = "", suggestion_words: words = [], suggestion_times: times = [] }, value) {
    this.#field.lang = languageTag(language);
    this.#field.value = value;
    this.#suggestions.close();
    this.#uncertain.show(suggestion, words);
    this.#playback.show(times);
  }

  focus() {
    this.#field.focus();
  }

  /** People can work without the aids, so a failure only means another try when the connection is back. */
  async #loadAids(api, path) {
    try {
      const aids = await api.get(`${path}/transcription-aids`);
      const tags = [...aids.speaker_tags, ...aids.tags];
      this.#tags.showTags(tags);
      this.#suggestions.setWords([...aids.glossary, ...tags], []);
      if (!aids.suggests_settled_words) return;
      const { words } = await api.get(`${path}/words`);
      this.#suggestions.setWords([...aids.glossary, ...tags], words);
    } catch {
      addEventListener("online", () => this.#loadAids(api, path), { once: true });
    }
  }
}

function transcriptSettings() {
  return [
    fixedKeyList("transcript"),
    preferenceSwitch("suggests-words", t("answers.suggests-words")),
    preferenceSwitch("click-plays-word", t("answers.click-plays-word")),
    snippetEditor(),
  ];
}
