import { byId } from "../dom.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";

/** The Settings section. Settings can be changed while annotators are working. */
export class SettingsForm {
  #api;
  #path;
  #onChange;
  #inputs = byId("settings-form").elements;
  #form;
  #notice = new Notice(byId("settings-notice"));
  /** The form's values when it was last loaded or saved. */
  #saved = null;
  #etag = null;

  /** @param {(project: object) => void} onChange receives the updated project */
  constructor(api, path, onChange) {
    this.#api = api;
    this.#path = path;
    this.#onChange = onChange;
    this.#form = new Form(byId("settings-form"), {
      submit: () => this.#save(),
      check: () => this.#validate(),
      fields: {
        policy: "agree", chunking: "shortest", dispatch: "order", adjudication: "error_kinds", gold: "gold_rate",
      },
    });
  }

  /** Reloads the settings, unless the form has unsaved edits. Returns false: `Refresher` has no work to wait for. */
  async load() {
    if (this.#saved === null || JSON.stringify(this.#patch()) === "{}") await this.#read();
    return false;
  }

  async #read() {
    const { body, etag } = await this.#api.getWithETag(this.#path);
    if (etag === this.#etag) return;
    this.#fill(body, etag);
  }

  #fill(project, etag) {
    this.#etag = etag;
    this.#form.clear();
    const inputs = this.#inputs;
    const [agree, maxAnswers] = project.policy.split("/");
    const { chunking, dispatch, adjudication, gold } = project;
    inputs.name.value = project.name;
    inputs.guidelines.value = project.guidelines;
    byId("settings-labels-field").hidden = project.labels.length === 0;
    inputs.labels.value = project.labels.join("\n");
    inputs.agree.value = agree;
    inputs.max_answers.value = maxAnswers;
    inputs.order.value = dispatch.order;
    inputs.own.checked = dispatch.own_uploads;
    inputs.prefill.checked = dispatch.prefill;
    inputs.experts.checked = adjudication.experts === 2;
    inputs.error_kinds.value = adjudication.error_kinds.join("\n");
    inputs.gold_rate.value = percent(gold.rate);
    inputs.gold_accuracy.value = gold.min_accuracy === null ? "" : percent(gold.min_accuracy);
    inputs.gold_answers.value = gold.min_answers;
    inputs.gold_feedback.checked = gold.feedback;
    inputs.shortest.value = chunking.min;
    inputs.longest.value = chunking.max;
    inputs.pause.value = chunking.pause;
    this.#saved = this.#settings;
  }

  /** The form's values in the API's format. */
  get #settings() {
    const inputs = this.#inputs;
    const minAccuracy = this.#form.text("gold_accuracy");
    return {
      name: this.#form.text("name"),
      guidelines: inputs.guidelines.value,
      labels: lines(inputs.labels.value),
      policy: `${this.#form.number("agree")}/${this.#form.number("max_answers")}`,
      chunking: {
        min: this.#form.number("shortest"),
        max: this.#form.number("longest"),
        pause: this.#form.number("pause"),
      },
      dispatch: { order: inputs.order.value, own_uploads: inputs.own.checked, prefill: inputs.prefill.checked },
      adjudication: { experts: inputs.experts.checked ? 2 : 1, error_kinds: lines(inputs.error_kinds.value) },
      gold: {
        rate: this.#form.number("gold_rate") / 100,
        feedback: inputs.gold_feedback.checked,
        min_accuracy: minAccuracy === "" ? null : Number(minAccuracy) / 100,
        min_answers: this.#form.number("gold_answers"),
      },
    };
  }

  /** The unsaved edits, as a merge patch. */
  #patch() {
    return difference(this.#saved, this.#settings);
  }

  #validate() {
    const [agree, maxAnswers] = [this.#form.number("agree"), this.#form.number("max_answers")];
    if (agree > maxAnswers) {
      return ["agree", `${agree} of ${maxAnswers} can never settle; ask for at most ${maxAnswers} matching votes.`];
    }
    return null;
  }

  async #save() {
    this.#notice.clear();
    const patch = this.#patch();
    if (Object.keys(patch).length === 0) return this.#notice.show("good", "No changes to save.");
    try {
      const { body, etag } = await this.#api.patch(this.#path, patch, this.#etag);
      this.#fill(body, etag);
      this.#onChange(body);
    } catch (error) {
      if (error.status !== 412) throw error;
      return this.#notice.show("warn", "Somebody else has changed the settings since you opened them.", [
        { label: "Show theirs", onClick: () => this.#showTheirs() },
      ]);
    }
    this.#notice.show("good", "Saved.");
  }

  async #showTheirs() {
    this.#notice.clear();
    try {
      await this.#read();
    } catch (error) {
      this.#notice.show("bad", error.message);
    }
  }
}

function lines(text) {
  return text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
}

/** Converts a fraction to percent, rounding off floating-point noise. */
function percent(fraction) {
  return Number((fraction * 100).toFixed(6));
}

/** The properties of `next` that differ from `saved`, compared recursively. */
function difference(saved, next) {
  const patch = {};
  for (const [name, value] of Object.entries(next)) {
    if (value !== null && typeof value === "object" && !Array.isArray(value)) {
      const inner = difference(saved[name], value);
      if (Object.keys(inner).length > 0) patch[name] = inner;
    } else if (JSON.stringify(value) !== JSON.stringify(saved[name])) {
      patch[name] = value;
    }
  }
  return patch;
}
