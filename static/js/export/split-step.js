import { actionButton, byId, element, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatCount } from "../i18n/format.js";
import { t, tNodes } from "../i18n/messages.js";
import { noticeBox } from "../ui/notice.js";
import { termTip } from "../ui/term.js";
import { SplitFields, SPLITS } from "../versions/split-fields.js";
import { movesNotice } from "./split-moves.js";

/** Groups that keep an earlier split can put a few other rows beside the sample. */
const MIN_SAMPLE_SHARE = 0.9;

/** "How are they split?": the sizes of the splits, their options, and the rows that would change their split. */
export class SplitStep {
  #page;
  #onChange;
  /** @type {SplitFields | null} */
  #fields = null;
  /** @type {import("./state.js").Version[]} */
  #versions = [];

  /**
   * @param {import("./state.js").ProjectPage} page
   * @param {() => Promise<unknown>} onChange called when the rows have to be counted again
   */
  constructor(page, onChange) {
    this.#page = page;
    this.#onChange = onChange;
    byId("change-splits").addEventListener("click", () => this.unfold(byId("split-options").hidden));
    byId("split-options").addEventListener("input", onChange);
  }

  /** The options. They exist once `showOptions` has run. */
  get fields() {
    return /** @type {SplitFields} */ (this.#fields);
  }

  unfold(isOpen = true) {
    byId("split-options").hidden = !isOpen;
    byId("change-splits").ariaExpanded = String(isOpen);
  }

  /** @type {(versions: import("./state.js").Version[], imported: number) => void} */
  showOptions(versions, imported) {
    const { project } = this.#page;
    const latest = versions.filter(({ filter }) => filter === null).at(-1);
    this.#versions = versions;
    renderIfChanged(byId("split-options"), [imported, latest?.ratios, latest?.seed, latest?.keep_splits], () => {
      this.#fields = new SplitFields(project, imported, latest);
      const tasks = element("a", { href: pageURL(project, "tasks") }, t("page.tasks"));
      return [this.#fields.element, element("p", { class: "hint" }, tNodes("splits.filter-hint", { tasks }))];
    });
  }

  /** @type {(preview: import("./row-preview.js").RowPreview, isEarlier: boolean, remark: string) => void} */
  showRows({ rows, isOutdated }, isEarlier, remark) {
    byId("change-splits").hidden = isEarlier;
    byId("use-current").hidden = !isEarlier;
    if (isEarlier) this.unfold(false);
    byId("split-sizes").classList.toggle("outdated", isOutdated);
    const sizes = (rows?.kept ?? rows)?.splits;
    const isFromSample = rows !== null && isEvaluatedOnSample(rows);
    renderIfChanged(byId("split-sizes"), [sizes, remark, isFromSample], () => {
      if (!sizes) return caption(t("splits.counting"));
      return [splitSizes(sizes, remark), isFromSample && caption(t("splits.sample", { number: sizes.validation + sizes.test }))];
    });
    const problem = isEarlier ? null : this.fields.check()?.[1];
    const comparison = isOutdated ? null : rows?.comparison;
    const tiesRewordings = !isEarlier && this.fields.draft.tie_rewordings;
    renderIfChanged(byId("split-moves"), [problem, comparison, rows?.name, tiesRewordings], () => {
      if (problem) return caption(problem);
      const moves = comparison?.moved
        ? movesNotice(this.#page, comparison, () => this.#restore(comparison.version), this.#onChange)
        : null;
      if (tiesRewordings) return [moves, caption(t("splits.rewordings-unknown"))];
      return moves ?? (comparison && caption(describeKept(comparison, rows?.name)));
    });
  }

  /**
   * Warns if the random sample leaves train less than half of its share.
   *
   * @param {import("./row-preview.js").Rows | null} rows null if the splits cannot be changed, or are not counted yet
   * @param {(() => void) | null} addJudge null if no judge can add rows
   */
  warnOfSmallTrain(rows, addJudge) {
    const { examples = 0, splits: { train = 0 } = {} } = rows?.kept ?? rows ?? {};
    const isSmall = rows !== null && isEvaluatedOnSample(rows) && 2 * train < this.fields.draft.ratios.train * examples;
    renderIfChanged(byId("small-train"), [isSmall, train, examples, addJudge !== null], () => isSmall && noticeBox(
      "warn", null, element("p", {}, t("splits.small-train", { train, rows: examples })),
      addJudge && actionButton("button small", t("splits.add-judge"), addJudge),
      actionButton("button small", t("splits.train-on-all"), () => this.#trainOnAll()),
    ));
  }

  async #trainOnAll() {
    this.fields.fill({ ...this.fields.draft, ratios: { train: 1, validation: 0, test: 0 } });
    this.unfold();
    byId("change-splits").focus();
    await this.#onChange();
  }

  /** @param {string} name the version whose options apply again */
  async #restore(name) {
    this.fields.fill(/** @type {any} */ (this.#versions.find((version) => version.name === name)));
    byId("change-splits").focus();
    await this.#onChange();
  }
}

/** @type {(comparison: import("./row-preview.js").Comparison, next?: string) => string} `next` names the next version */
function describeKept({ version: name, removed }, next) {
  if (name === next) return t("splits.same", { name });
  return removed > 0 ? t("splits.kept-rest", { name, number: removed }) : t("splits.kept", { name });
}

/** @param {import("./row-preview.js").Rows} rows whether the random sample decides the sizes of validation and test */
function isEvaluatedOnSample({ held_out_sample: drawn = 0, splits }) {
  return drawn > 0 && drawn >= MIN_SAMPLE_SHARE * (splits.validation + splits.test);
}

/** @param {string} text */
function caption(text) {
  return element("p", { class: "caption" }, text);
}

/** @type {(sizes: Record<string, number>, remark: string) => HTMLElement[]} a bar and its legend */
function splitSizes(sizes, remark) {
  const filled = SPLITS.filter((split) => sizes[split] > 0);
  const parts = filled.map((split) => element("i", { class: split, style: { "--rows": sizes[split] } }));
  const legend = SPLITS.map((split) =>
    element("p", { class: split }, element("b", {}, formatCount(sizes[split] ?? 0)), " ", t(`split.${split}`)));
  const aside = remark !== "" && element("span", { class: "caption push" }, remark);
  return [
    element("div", { class: "split-bar" }, parts),
    element("div", { class: "split-legend" }, legend, termTip("split"), aside),
  ];
}
