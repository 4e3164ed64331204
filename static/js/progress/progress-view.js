import { byId, element, renderIfChanged } from "../dom.js";
import { formatCount, formatPercent, formatPlural } from "../i18n/format.js";
import { table } from "../ui/table.js";

/** The Progress section: totals for the project and for each annotator. */
export class ProgressView {
  #api;
  #path;

  constructor(api, path) {
    this.#api = api;
    this.#path = path;
  }

  /** Reloads the section. Returns whether any source is still waiting for its chunks. */
  async load() {
    const progress = await this.#api.get(`${this.#path}/progress`);
    const { sources, annotators } = progress;
    renderIfChanged(byId("figures"), progress, () => this.#figures(progress));
    renderIfChanged(byId("annotators"), [annotators, sum(sources)], () => this.#annotators(annotators, sum(sources)));
    return sources.queued + sources.chunking > 0;
  }

  #figures({ sources, tasks, annotations, annotators }) {
    const all = sum(tasks);
    const active = annotators.filter((person) => person.annotations > 0);
    return [
      figure("Tasks settled", `${formatCount(tasks.settled)} of ${formatCount(all)}`, tasks, [
        "settled",
        "contested",
        "open",
        ...(tasks.discarded > 0 ? ["discarded"] : []),
      ]),
      figure("Sources cut into chunks", `${formatCount(sources.ready)} of ${formatCount(sum(sources))}`, sources, [
        "ready",
        "chunking",
        "queued",
        "failed",
      ]),
      element(
        "div",
        { class: "card figure" },
        element("h3", {}, "Answers"),
        element("p", { class: "big" }, formatCount(annotations)),
        element("p", { class: "muted" }, `by ${formatPlural(active.length, "person", "people")}`),
      ),
    ];
  }

  #annotators(annotators, sourceCount) {
    if (annotators.length === 0) {
      const text =
        sourceCount === 0
          ? ["Nothing to label yet. ", element("a", { href: "#sources" }, "Upload recordings or texts"), " first."]
          : ["Nobody has answered yet. ", element("a", { href: "#people" }, "Add people"), " and send them the link."];
      return element("p", {}, ...text);
    }
    return table(
      ["Name", "Answers", "Answered and settled", "Agreed with the quorum"],
      annotators.map((person) => [
        person.name,
        formatCount(person.annotations),
        formatCount(person.settled),
        person.settled > 0 ? `${formatCount(person.agreed)} (${formatPercent(person.agreed / person.settled)})` : "–",
      ]),
      [1, 2, 3],
    );
  }
}

function sum(counts) {
  return Object.values(counts).reduce((total, count) => total + count, 0);
}

/** A card with a headline number, a stacked bar by state, and a legend. */
function figure(title, headline, counts, states) {
  const total = sum(counts);
  const bar = element("div", { class: "parts", "aria-hidden": "true" });
  for (const state of states) {
    if (counts[state] === 0) continue;
    const part = element("span", { class: state });
    part.style.width = `${(counts[state] / total) * 100}%`;
    bar.append(part);
  }
  return element(
    "div",
    { class: "card figure" },
    element("h3", {}, title),
    element("p", { class: "big" }, headline),
    bar,
    element(
      "p",
      { class: "row small" },
      states.map((state) => element("span", { class: `key ${state}` }, `${formatCount(counts[state])} ${state}`)),
    ),
  );
}
