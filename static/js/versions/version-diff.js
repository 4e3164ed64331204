import { answerText } from "../answers/shapes.js";
import { element, renderIfChanged } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { Notice } from "../ui/notice.js";

const KINDS = { added: "Added", removed: "Removed", relabeled: "Relabeled", moved: "Moved between splits" };
const MAX_EXAMPLES = 20;

/**
 * Compares a dataset version with another. It loads only when opened, because the response contains labels, and a user
 * who has seen a task's label is no longer asked to answer that task.
 */
export class VersionDiff {
  element;
  #api;
  #path;
  #project;
  #base;
  #latestRequest;
  #result = element("div", { class: "stack tight", "aria-live": "polite" });

  constructor(api, path, name, project) {
    this.#api = api;
    this.#path = `${path}/versions/${name}/diff`;
    this.#project = project;
    const id = `base-${name}`;
    this.#base = element("select", { class: "input", id, on: { change: () => this.#load() } });
    const field = element("div", { class: "field" }, element("label", { for: id }, "Compared with"), this.#base);
    this.element = element(
      "details",
      { on: { toggle: () => this.#load() } },
      element("summary", {}, "Changes"),
      element("div", { class: "stack tight" }, field, this.#result),
    );
  }

  show(version, others) {
    this.element.hidden = others.length === 0;
    const selected = this.#base.value || version.parent;
    const option = (name) =>
      element("option", { value: name, selected: name === selected }, name, name === version.parent && " (parent)");
    renderIfChanged(this.#base, others.map((other) => other.name), (names) => names.map(option));
  }

  async #load() {
    if (!this.element.open) return;
    this.#result.replaceChildren(element("p", { class: "muted" }, "Comparing…"));
    const request = this.#api.get(`${this.#path}?base=${this.#base.value}&limit=${MAX_EXAMPLES}`);
    this.#latestRequest = request;
    try {
      const diff = await request;
      if (request === this.#latestRequest) this.#render(diff);
    } catch (error) {
      if (request !== this.#latestRequest) return;
      new Notice(this.#result).show("bad", error.message, [{ label: "Try again", onClick: () => this.#load() }]);
    }
  }

  #render(diff) {
    const kinds = Object.keys(KINDS);
    const counts = kinds.map((kind) => `${formatCount(diff[kind].count)} ${kind}`).join(", ");
    this.#result.replaceChildren(
      element("p", {}, `From ${diff.base} to ${diff.version}: ${counts}, ${formatCount(diff.unchanged)} unchanged.`),
      ...kinds.filter((kind) => diff[kind].count > 0).map((kind) => this.#changes(diff, kind)),
    );
  }

  #changes(diff, kind) {
    const { count, examples } = diff[kind];
    const moves = diff.moves.map((move) => `${formatCount(move.count)} from ${move.before} to ${move.after}`);
    return element(
      "details",
      {},
      element("summary", {}, `${KINDS[kind]} (${formatCount(count)})`),
      element(
        "div",
        { class: "stack tight" },
        kind === "moved" && element("p", {}, `${moves.join(", ")}.`),
        element("ul", { class: "entries" }, examples.map((example) => this.#example(example))),
        examples.length < count && element("p", { class: "small muted" }, `Showing the first ${examples.length}.`),
      ),
    );
  }

  #example(example) {
    const label = change(example, (state) => answerText(this.#project, state.label, example));
    const split = change(example, (state) => state.split);
    return element(
      "li",
      {},
      element("p", { class: "excerpt", dir: "auto" }, example.text ?? example.filename),
      element("p", {}, element("strong", {}, label)),
      element("p", { class: "small muted" }, split, " · ", element("code", {}, example.id)),
    );
  }
}

/** One property of an example: its old and new value if they differ, or else the value once. */
function change({ before, after }, describe) {
  const [from, to] = [describe(before ?? after), describe(after ?? before)];
  if (from === to) return element("bdi", {}, to);
  return [element("del", { dir: "auto" }, from), " → ", element("ins", { dir: "auto" }, to)];
}
