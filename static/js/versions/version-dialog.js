import { element, renderIfChanged } from "../dom.js";
import { jobsOf } from "../export/state.js";
import { pageURL } from "../frame/project-nav.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { gapList } from "../model/sample-gaps.js";
import { closeButton, openDialog } from "../ui/dialog.js";
import { termTip } from "../ui/term.js";
import { ExportHistory } from "./export-history.js";
import { OutputList } from "./output-list.js";
import { describeSplits } from "./split-sizes.js";
import { VersionDiff } from "./version-diff.js";
import { filterSentence } from "./version-filter.js";
import { VersionTags } from "./version-tags.js";

/** All about one version, in a dialog that opens at once: its facts, report, exported files, changes and tags. */
export class VersionDialog {
  #page;
  #name;
  #dialog;
  #facts = element("div", { class: "stack tight" });
  #outputs;
  #folds;

  /**
   * @param {import("../frame/project-page.js").ProjectPage} page
   * @param {string} name
   * @param {() => Promise<void>} reload called after a job is queued or the tags have changed
   */
  constructor(page, name, reload) {
    this.#page = page;
    this.#name = name;
    this.#outputs = new OutputList(page, name, reload);
    this.#folds = {
      diff: new VersionDiff(page, name),
      history: new ExportHistory(page.api, page.path, name),
      tags: new VersionTags(page, name, reload),
    };
    const folds = element("div", { class: "folds" }, Object.values(this.#folds).map((fold) => fold.element));
    const blindness = page.may("label") && element("p", { class: "hint" }, t("versions.blindness"));
    const content = [this.#facts, blindness, this.#outputs.element, folds, closeButton()];
    this.#dialog = openDialog(t("versions.named", { name }), content);
    this.#dialog.classList.add("version-dialog");
  }

  /** @param {import("../export/state.js").State} state */
  show(state) {
    const version = state.versions.find(({ name }) => name === this.#name);
    if (!version || !this.#dialog.open) return;
    const others = state.versions.filter((other) => other !== version);
    renderIfChanged(this.#facts, version, () => facts(this.#page, version));
    this.#outputs.show(version, jobsOf(state, this.#name), state.options);
    this.#folds.diff.show(version, others);
    this.#folds.tags.show(version, others);
    this.#folds.history.load();
  }

  /** @param {"diff" | "tags"} part */
  unfold(part) {
    const fold = this.#folds[part].element;
    fold.open = true;
    fold.querySelector("input, select").focus();
  }
}

/**
 * An erasure is the only way in which a version's content can change.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {import("../export/state.js").Version} version
 */
function facts(page, version) {
  const { name, created_at: time, erased, filter, omitted_model_labels: omitted, missing_from_sample: gaps } = version;
  const lacksSample = version.test_origin !== "sample" && gaps.length > 0;
  const summary = element("p", { class: "muted" }, t("versions.facts", { time: formatDateTime(time) }));
  page.api.get(`${page.path}/versions/${name}/splits`).then(
    (/** @type {any} */ { splits }) => summary.append(" ", describeSplits(splits), termTip("split")),
    (/** @type {unknown} */ error) => page.notice.showError(error),
  );
  const comparison = `${pageURL(page.project, "model", { version: name })}#compare`;
  return [
    summary,
    filter && filterSentence(page, filter),
    erased > 0 && element("p", { class: "error" }, t("versions.erased", { count: erased })),
    omitted > 0 && element("p", {}, t("versions.omitted-model-labels", { count: omitted })),
    lacksSample && element("p", { class: "notice warn" }, t("versions.lacks-sample")),
    lacksSample && gapList(page.project, gaps),
    element("p", {}, element("a", { href: comparison }, t("evaluation.title"))),
  ].filter(Boolean);
}
