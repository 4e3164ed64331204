import { byId, element } from "../dom.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { Eraser } from "./eraser.js";

/** Erases a speaker's or author's data, identified by the group name given in uploads and imports. */
export class SpeakerForm {
  #api;
  #path;
  #form;
  #eraser;
  #notice = new Notice(byId("speaker-notice"));

  /** @param {() => Promise<object>} onErase */
  constructor(api, path, onErase) {
    this.#api = api;
    this.#path = path;
    this.#eraser = new Eraser(api, path);
    byId("speaker-section").hidden = false;
    this.#form = new Form(byId("speaker-form"), {
      submit: async () => {
        this.#notice.clear();
        const speaker = this.#form.text("speaker");
        const outcome = await this.#eraser.erase({ speaker }, speaker);
        if (outcome === null) return;
        this.#form.clear();
        this.#notice.show("good", outcome);
        await Promise.all([onErase(), this.loadSuggestions()]);
      },
    });
  }

  /** Suggests the groups of the uploaded files. Imported rows may have other groups. */
  async loadSuggestions() {
    const { sources } = await this.#api.get(`${this.#path}/sources`);
    const groups = new Set(sources.map((source) => source.group).filter((group) => group !== null));
    byId("speakers").replaceChildren(...[...groups].sort().map((value) => element("option", { value })));
  }
}
