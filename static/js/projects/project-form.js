import { KINDS } from "../answers/kinds.js";
import { byId, element } from "../dom.js";
import { Form } from "../ui/form.js";

/** The dialog that creates a project. */
export class ProjectForm {
  #api;
  #onCreate;
  #dialog = byId("project-dialog");
  #inputs = byId("project-form").elements;
  #form;

  /** @param {(project: object) => void} onCreate */
  constructor(api, onCreate) {
    this.#api = api;
    this.#onCreate = onCreate;
    byId("project-kinds").append(...Object.entries(KINDS).map(kindOption));
    this.#form = new Form(byId("project-form"), {
      submit: () => this.#create(),
      check: () => this.#validate(),
      fields: { policy: "agree", chunking: "shortest", scale: "highest" },
    });
    byId("project-form").addEventListener("input", () => this.#update());
    byId("project-cancel").addEventListener("click", () => this.#dialog.close());
  }

  open() {
    this.#form.clear();
    this.#update();
    this.#dialog.showModal();
  }

  get #kind() {
    return this.#inputs.kind.value;
  }

  get #shape() {
    return KINDS[this.#kind].shape;
  }

  get #minLabels() {
    return KINDS[this.#kind].fixedLabels ? 0 : ({ label: 2, labels: 1, spans: 1 }[this.#shape] ?? 0);
  }

  get #hasLabels() {
    return this.#minLabels > 0;
  }

  get #isByWord() {
    return this.#shape === "text" && this.#inputs.match.value === "word";
  }

  get #labels() {
    const lines = this.#inputs.labels.value.split("\n").map((line) => line.trim());
    return lines.filter((line) => line !== "");
  }

  #update() {
    byId("labels-field").hidden = !this.#hasLabels;
    byId("labels-hint").textContent =
      this.#shape === "label"
        ? "At least two. The first ten get the keys 1 to 9 and 0."
        : "At least one. The first nine get the keys 1 to 9.";
    byId("scale-field").hidden = this.#shape !== "number";
    byId("overlap-field").hidden = this.#shape !== "spans";
    byId("match-field").hidden = this.#shape !== "text";
    const agree = this.#form.number("agree");
    const maxAnswers = this.#form.number("max_answers");
    byId("policy-words").textContent =
      agree >= 1 && agree <= maxAnswers
        ? `A task is settled once ${agree} people ${this.#agreement}. ` +
          `Up to ${maxAnswers} are asked, no more than needed.`
        : "";
  }

  get #agreement() {
    switch (this.#shape) {
      case "text": return this.#isByWord ? "agree on each word" : "gave the same answer";
      case "labels": return "agree on each label";
      case "spans": return "agree on each span";
      case "number": return this.#form.number("tolerance") > 0 ? "gave ratings close together" : "gave the same rating";
      default: return "gave the same answer";
    }
  }

  /** Cross-field validation, which the browser's built-in checks cannot do. */
  #validate() {
    const [agree, maxAnswers] = [this.#form.number("agree"), this.#form.number("max_answers")];
    if (agree > maxAnswers) {
      return ["agree", `${agree} of ${maxAnswers} can never settle; ask for at most ${maxAnswers} matching votes.`];
    }
    if (this.#shape === "number" && this.#form.number("lowest") >= this.#form.number("highest")) {
      return ["highest", "The highest rating must be above the lowest."];
    }
    if (this.#hasLabels) {
      const labels = this.#labels;
      if (labels.length < this.#minLabels) {
        return ["labels", `Write at least ${this.#minLabels === 2 ? "two labels" : "one label"}, one per line.`];
      }
      const duplicate = labels.find((label, index) => labels.indexOf(label) !== index);
      if (duplicate) return ["labels", `The label "${duplicate}" is listed twice; remove one.`];
    }
    const [shortest, longest] = [this.#form.number("shortest"), this.#form.number("longest")];
    if (shortest * 2 > longest) {
      return ["shortest", `Use at most half the longest chunk (${longest / 2} s), or some recordings cannot be split.`];
    }
    return null;
  }

  /** The matching settings for the answer shape. */
  get #matching() {
    switch (this.#shape) {
      case "text": return { match: this.#isByWord ? "word" : "answer" };
      case "number": {
        const scale = { lowest: this.#form.number("lowest"), highest: this.#form.number("highest") };
        return { scale, tolerance: this.#form.number("tolerance") };
      }
      case "spans": return { overlap: Number(this.#inputs.overlap.value) };
      default: return {};
    }
  }

  get #gold() {
    const minAccuracy = this.#form.text("gold_accuracy");
    return {
      rate: this.#form.number("gold_rate") / 100,
      feedback: this.#inputs.gold_feedback.checked,
      min_accuracy: minAccuracy === "" ? null : Number(minAccuracy) / 100,
      min_answers: this.#form.number("gold_answers"),
    };
  }

  async #create() {
    const project = await this.#api.post("/projects", {
      name: this.#form.text("name"),
      kind: this.#kind,
      guidelines: this.#inputs.guidelines.value.trim(),
      labels: this.#hasLabels ? this.#labels : [],
      ...this.#matching,
      policy: `${this.#form.number("agree")}/${this.#form.number("max_answers")}`,
      chunking: {
        min: this.#form.number("shortest"),
        max: this.#form.number("longest"),
        pause: this.#form.number("pause"),
      },
      dispatch: {
        order: this.#inputs.order.value,
        own_uploads: this.#inputs.own.checked,
        prefill: this.#inputs.prefill.checked,
      },
      gold: this.#gold,
      adjudication: { experts: this.#inputs.experts.checked ? 2 : 1 },
    });
    this.#dialog.close();
    this.#onCreate(project);
  }
}

function kindOption([kind, { name, description }], index) {
  return element(
    "label",
    { class: "choice" },
    element("input", { type: "radio", name: "kind", value: kind, checked: index === 0 }),
    element("span", {}, element("strong", {}, name), " ", element("span", { class: "muted" }, description)),
  );
}
