import { answerText } from "../answers/shapes.js";
import { element, folded, renderIfChanged, tightStack } from "../dom.js";
import { t, tNodes } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { Notice } from "../ui/notice.js";
import { said } from "../ui/said.js";

const KINDS = ["added", "removed", "relabeled", "moved"];
const MAX_EXAMPLES = 20;

/**
 * Compares a dataset version with another. It loads only when opened, because the response contains labels, and a user
 * who has seen a task's label is no longer asked to answer that task.
 */
export class VersionDiff {
  element;
  #page;
  #path;
  #base;
  #latestRequest;
  #result = element("div", { class: "stack tight", "aria-live": "polite" });

  constructor(page, name) {
    const { path, may } = page;
    this.#page = page;
    this.#path = `${path}/versions/${name}/diff`;
    this.#base = element("select", { on: { change: () => this.#load() } });
    const warning = element("span", { class: "hint" }, t("diff.shows-labels"));
    this.element = element(
      "details",
      { on: { toggle: () => this.#load() } },
      element("summary", {}, t("diff.title"), " ", may("label") && warning),
      tightStack(field(t("diff.base"), this.#base), this.#result),
    );
  }

  show(version, others) {
    this.element.hidden = others.length === 0;
    const selected = this.#base.value || version.parent;
    const text = (name) => (name === version.parent ? t("diff.parent", { name }) : name);
    const option = (name) => element("option", { value: name, selected: name === selected }, text(name));
    renderIfChanged(this.#base, others.map((other) => other.name), (names) => names.map(option));
  }

  async #load() {
    if (!this.element.open) return;
    this.#result.replaceChildren(element("p", { class: "muted" }, t("diff.comparing")));
    const request = this.#page.api.get(`${this.#path}?base=${this.#base.value}&limit=${MAX_EXAMPLES}`);
    this.#latestRequest = request;
    try {
      const diff = await request;
      if (request === this.#latestRequest) this.#render(diff);
    } catch (error) {
      if (request !== this.#latestRequest) return;
      new Notice(this.#result).showError(error, () => this.#load());
    }
  }

  #render(diff) {
    const counts = Object.fromEntries(KINDS.map((kind) => [kind, diff[kind].count]));
    const { base, version, unchanged } = diff;
    this.#result.replaceChildren(
      element("p", {}, t("diff.summary", { base, version, unchanged, ...counts })),
      ...KINDS.filter((kind) => counts[kind] > 0).map((kind) => this.#changes(diff, kind)),
    );
  }

  #changes(diff, kind) {
    const { count: number, examples } = diff[kind];
    const moves = diff.moves.map(({ count, before, after }) =>
      element("p", {}, t("diff.move", { before: t(`split.${before}`), after: t(`split.${after}`), number: count })),
    );
    return folded(
      t(`diff-kind.${kind}`, { number }),
      kind === "moved" && moves,
      element("ul", { class: "entries" }, examples.map((example) => this.#example(example))),
      examples.length < number && element("p", { class: "hint" }, t("diff.first", { number: examples.length })),
    );
  }

  #example(example) {
    const label = change(example, (state) => answerText(this.#page.project, state.label, example));
    const split = change(example, (state) => t(`split.${state.split}`));
    return element(
      "li",
      {},
      element("p", { class: "excerpt" }, example.text ? said(example.text) : element("bdi", {}, example.filename)),
      element("p", {}, element("strong", {}, said(label))),
      element("p", { class: "hint" }, split),
    );
  }
}

/** One property of an example: its old and new value if they differ, or else the value once. */
function change({ before, after }, describe) {
  const [from, to] = [describe(before ?? after), describe(after ?? before)];
  if (from === to) return element("bdi", {}, to);
  return tNodes("diff.change", {
    from: element("del", { dir: "auto" }, from),
    to: element("ins", { dir: "auto" }, to),
  });
}
