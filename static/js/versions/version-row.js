import { element, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatDate, formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { gapList } from "../model/sample-gaps.js";
import { termTip } from "../ui/term.js";
import { ExportHistory } from "./export-history.js";
import { OutputList } from "./output-list.js";
import { describeSplits } from "./split-sizes.js";
import { checkVerdict, verdictOfVersion } from "./verdict.js";
import { VersionDiff } from "./version-diff.js";
import { filterSentence } from "./version-filter.js";
import { VersionTags } from "./version-tags.js";

/** One version: a row with its size, verdict and tags. What it opens to is built when it is first opened. */
export class VersionRow {
  element;
  #page;
  #reload;
  #details;
  #verdict = element("span", { class: "version-verdict" });
  #size = element("span", { class: "examples number" });
  #tags = element("span", { class: "row" });
  #facts = element("div", { class: "stack tight" });
  #parts = null;
  #state;

  /** @param {() => Promise<void>} reload called after a job is queued or the tags have changed */
  constructor(page, { name, created_at: time }, reload) {
    this.#page = page;
    this.#reload = reload;
    const summary = element(
      "summary",
      {},
      element("strong", { class: "name" }, name),
      this.#size,
      element("time", { class: "muted", datetime: time }, formatDate(time)),
      this.#verdict,
      this.#tags,
    );
    this.#details = element("details", { on: { toggle: () => this.#showBody() } }, summary);
    const label = t("versions.named", { name });
    this.element = element("article", { class: "version", id: name, "aria-label": label }, this.#details);
  }

  /**
   * @param {object} state
   * @param {object} state.version
   * @param {object[]} state.versions all of the project's, oldest first
   * @param {object[]} state.jobs this version's, newest first
   * @param {object} state.choices the project's export options
   */
  show(state) {
    const { tags, filter, examples, erased } = state.version;
    this.#size.textContent = t("versions.examples", { count: examples - erased });
    const marks = filter ? [t("versions.filtered"), ...tags] : tags;
    this.#state = state;
    renderIfChanged(this.#verdict, verdictOfVersion(state.jobs, state.version), checkVerdict);
    renderIfChanged(this.#tags, marks, () => marks.map((mark) => element("span", { class: "tag" }, mark)));
    this.#showBody();
  }

  open() {
    this.#details.open = true;
    this.#showBody();
  }

  measure() {
    this.open();
    return this.#parts.outputs.measure();
  }

  focusExportForm() {
    this.open();
    this.#parts.outputs.focusForm();
  }

  #showBody() {
    if (!this.#details.open) return;
    const { version, versions, jobs, choices } = this.#state;
    const others = versions.filter(({ id }) => id !== version.id);
    this.#parts ??= this.#buildBody(version.name);
    renderIfChanged(this.#facts, version, () => facts(this.#page, version));
    this.#parts.outputs.show(version, jobs, choices);
    this.#parts.diff.show(version, others);
    this.#parts.tags.show(version, others);
    this.#parts.history.load();
  }

  #buildBody(name) {
    const { api, path } = this.#page;
    const outputs = new OutputList(this.#page, name, this.#reload);
    const diff = new VersionDiff(this.#page, name);
    const history = new ExportHistory(api, path, name);
    const tags = new VersionTags(this.#page, name, this.#reload);
    const aside = element("div", { class: "history" }, diff.element, history.element, tags.element);
    this.#details.append(element("div", { class: "version-body dense" }, this.#facts, outputs.element, aside));
    return { outputs, diff, history, tags };
  }
}

/** An erasure is the only way in which a version's content can change. */
function facts(page, version) {
  const { name, created_at: time, erased, filter, omitted_model_labels: omitted, missing_from_sample: gaps } = version;
  const lacksSample = version.test_origin !== "sample" && gaps.length > 0;
  const summary = element("p", { class: "muted" }, t("versions.facts", { time: formatDateTime(time) }));
  page.api.get(`${page.path}/versions/${name}/splits`).then(
    ({ splits }) => summary.append(" ", describeSplits(splits), termTip("split")),
    (error) => page.notice.showError(error),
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
