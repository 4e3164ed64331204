import { byId, element, renderIfChanged } from "../dom.js";
import { Form } from "../ui/form.js";
import { formatCount, formatDateTime, formatPercent, formatPlural } from "../i18n/format.js";
import { Notice } from "../ui/notice.js";
import { LineageForm } from "./lineage-form.js";
import { OutputList } from "./output-list.js";
import { VersionDetails } from "./version-details.js";

/** The Versions section: frozen versions with their reports and exports. */
export class VersionsView {
  #api;
  #path;
  #project;
  #form;
  #notice = new Notice(byId("version-notice"));
  #cards = new Map();
  #mayGenerate;

  /** @param {boolean} mayGenerate whether the user may start reports and exports */
  constructor(api, path, project, mayGenerate) {
    this.#api = api;
    this.#path = path;
    this.#project = project;
    this.#mayGenerate = mayGenerate;
    this.#form = new Form(byId("freeze-form"), {
      submit: () => this.#freeze(),
      check: () => this.#validate(),
      fields: { ratios: "train" },
    });
    new LineageForm(api, path);
  }

  /** Reloads the section. Returns whether any report or export is queued or running. */
  async load() {
    const [{ versions }, { jobs }, choices] = await Promise.all([
      this.#api.get(`${this.#path}/versions`),
      this.#api.get(`${this.#path}/version-jobs`),
      this.#api.get(`${this.#path}/export-options`),
    ]);
    byId("lineage-card").hidden = versions.length === 0;
    renderIfChanged(byId("version-list"), versions.map((version) => version.name), () =>
      versions.length === 0
        ? element("p", { class: "muted" }, "No versions yet.")
        : versions.toReversed().map((version) => this.#card(version)),
    );
    for (const version of versions) {
      this.#showErased(version);
      this.#cards.get(version.name).details.show(version, versions);
    }
    const states = versions.map((version) =>
      this.#cards.get(version.name).outputs.show(jobs.filter((job) => job.version === version.name), choices),
    );
    return states.some((isBusy) => isBusy);
  }

  /** Cards are cached, so that expanded file lists stay open across refreshes. */
  #card(version) {
    const cached = this.#cards.get(version.name);
    if (cached) return cached.card;
    const outputs = new OutputList(this.#api, `${this.#path}/versions/${version.name}`, this.#mayGenerate, () =>
      this.load(),
    );
    const details = new VersionDetails(this.#api, this.#path, this.#project, version.name, () => this.load());
    const { train, validation, test } = version.ratios;
    const erased = element("p", { class: "small failure", hidden: true });
    const card = element(
      "article",
      { class: "card stack", "aria-label": `Version ${version.name}` },
      element(
        "div",
        { class: "stack tight" },
        element(
          "div",
          { class: "row" },
          element("h3", {}, `${version.name}: ${formatPlural(version.examples, "example", "examples")}`),
          outputs.verdict,
        ),
        element(
          "p",
          { class: "small muted" },
          `Frozen ${formatDateTime(version.created_at)}; train ${formatPercent(train)}, validation ` +
            `${formatPercent(validation)}, test ${formatPercent(test)}; digest `,
          element("code", { title: version.digest }, version.digest.slice(0, 12)),
        ),
        erased,
      ),
      details.element,
      outputs.element,
    );
    this.#cards.set(version.name, { card, details, outputs, erased });
    return card;
  }

  /** Updates the count of erased examples, the only way in which a version's content can change. */
  #showErased({ name, erased: count }) {
    const { erased } = this.#cards.get(name);
    erased.hidden = count === 0;
    erased.textContent =
      count === 1
        ? "1 example was erased after freezing and is missing from reports and exports."
        : `${formatCount(count)} examples were erased after freezing and are missing from reports and exports.`;
  }

  #validate() {
    const total = ["train", "validation", "test"].reduce((sum, name) => sum + this.#form.number(name), 0);
    if (Math.abs(total - 100) > 1e-6) return ["train", `The splits add up to ${formatCount(total)} %, not 100 %.`];
    return this.#form.number("train") > 0 ? null : ["train", "Train needs a share above 0."];
  }

  async #freeze() {
    this.#notice.clear();
    const share = (name) => this.#form.number(name) / 100;
    const version = await this.#api.post(`${this.#path}/versions`, {
      ratios: { train: share("train"), validation: share("validation"), test: share("test") },
      seed: this.#form.number("seed"),
    });
    if (this.#cards.has(version.name)) {
      this.#notice.show("good", `Nothing has changed since ${version.name}: it holds exactly these examples.`);
    } else {
      const examples = formatPlural(version.examples, "example", "examples");
      this.#notice.show("good", `${version.name} is frozen with ${examples}. Measure or export it below.`);
    }
    await this.load();
  }
}
