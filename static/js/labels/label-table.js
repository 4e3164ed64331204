import { actionButton, byId, element, focusLabelled } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatCount, formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { said } from "../ui/said.js";

/** A tree can have ten times as many labels. The search finds the others. */
const MAX_ROWS = 1_000;

/** The tables of current and retired labels, with their counts and controls. */
export class LabelTable {
  #project;
  #editor;
  #labels = [];
  #descriptions = new Map();
  #isLocked = false;
  #selected = new Set();

  /** @param {LabelEditor} editor */
  constructor(project, editor) {
    this.#project = project;
    this.#editor = editor;
    byId("label-search").addEventListener("input", () => this.#render());
    byId("merge").addEventListener("click", () =>
      this.#changeSelected((labels) => editor.merge(labels, this.#labels.map((label) => label.name))),
    );
    byId("retire").addEventListener("click", () =>
      this.#changeSelected((labels) => editor.retire(labels, this.#order)),
    );
  }

  /**
   * @param {object} usage the response of `GET /projects/:project/labels`
   * @param {Record<string, string>} descriptions by label
   */
  show({ labels, estimated, applying }, descriptions) {
    this.#descriptions = new Map(Object.entries(descriptions));
    if (labels[0]?.question !== this.#labels[0]?.question) this.#selected.clear();
    this.#labels = labels;
    this.#isLocked = applying || Boolean(this.#project.archived_at);
    this.#selected = new Set(this.#order.filter((name) => this.#selected.has(name)));
    byId("estimated").hidden = !estimated;
    this.#render();
  }

  get #order() {
    return this.#labels.filter((label) => !label.retired).map((label) => label.name);
  }

  async #changeSelected(change) {
    // The most used label comes first, as the name to keep in a merge.
    const labels = this.#labels.filter(({ name }) => this.#selected.has(name)).sort((a, b) => b.answers - a.answers);
    if (!(await change(labels.map((label) => label.name)))) return;
    this.#selected.clear();
    this.#render();
    byId("current-title").focus();
  }

  #render() {
    const query = byId("label-search").value.trim().toLocaleLowerCase();
    const matches = this.#labels.filter((label) =>
      [label.name, ...label.former_names].some((name) => name.toLocaleLowerCase().includes(query)),
    );
    const [current, retired] = [false, true].map((isRetired) => matches.filter((label) => label.retired === isRetired));
    const focused = document.activeElement.closest(".labels-table") && document.activeElement.ariaLabel;
    byId("current").replaceChildren(
      current.length > 0 ? this.#table(t("labels.current"), current) : element("p", {}, t("labels.no-match")),
    );
    byId("retired").replaceChildren(this.#table(t("labels.retired"), retired));
    byId("retired-section").hidden = retired.length === 0;
    if (focused) focusLabelled(byId("main"), focused);
    this.#showSelection();
  }

  #showSelection() {
    byId("merge").disabled = this.#isLocked || this.#selected.size < 2;
    byId("retire").disabled = this.#isLocked || this.#selected.size < 1;
  }

  #table(title, labels) {
    const header = (text, className) => element("th", { scope: "col", class: className }, text);
    const hidden = (text) => element("span", { class: "visually-hidden" }, text);
    const head = element(
      "tr",
      {},
      header(hidden(t("labels.selection")), "tight"),
      header(t("labels.label")),
      header(t("labels.answers"), "end"),
      header(t("labels.tasks"), "end"),
      header(hidden(t("labels.share")), "share"),
      header(hidden(t("lifecycle.actions"))),
    );
    const max = Math.max(1, ...this.#labels.map((label) => label.answers));
    const order = this.#order;
    const body = element("tbody", {}, labels.slice(0, MAX_ROWS).map((label) => this.#row(label, max, order)));
    return element(
      "div",
      { class: "table-frame", role: "group", "aria-label": title, tabindex: 0 },
      element("table", { class: "table rows labels-table" }, element("thead", {}, head), body),
      labels.length > MAX_ROWS && element("p", { class: "note muted" }, t("labels.more")),
    );
  }

  #row({ name, retired, former_names: formerNames, answers, tasks }, max, order) {
    const formerly =
      formerNames.length > 0 &&
      element("span", { class: "muted note" }, t("labels.formerly", { names: formatList(formerNames) }));
    const meaning = this.#descriptions.has(name) && element("bdi", { class: "meaning" }, this.#descriptions.get(name));
    const [{ question }] = this.#labels;
    const href = pageURL(this.#project, "tasks", { label: name, ...(question && { question }) });
    const description = t("labels.show-tasks", { count: tasks, name });
    const link = element("a", { href, "aria-label": description }, formatCount(tasks));
    const actions = retired
      ? this.#button(t("labels.restore"), t("labels.restore-one", { name }), () => this.#editor.restore(name))
      : this.#actions(name, order);
    return element(
      "tr",
      {},
      element("td", { class: "tight" }, !retired && this.#checkbox(name)),
      element("th", { scope: "row" }, said(name), " ", formerly, meaning),
      element("td", { class: "end" }, formatCount(answers)),
      element("td", { class: "end" }, tasks > 0 ? link : formatCount(0)),
      element("td", { class: "share" }, element("i", { style: { "--share": answers / max } })),
      element("td", {}, element("div", { class: "actions nowrap" }, actions)),
    );
  }

  #checkbox(name) {
    const change = ({ target }) => {
      this.#selected[target.checked ? "add" : "delete"](name);
      this.#showSelection();
    };
    return element("input", {
      type: "checkbox",
      "aria-label": t("labels.select-one", { name }),
      checked: this.#selected.has(name),
      disabled: this.#isLocked,
      on: { change },
    });
  }

  #actions(name, order) {
    const describe = () => this.#editor.describe(name, this.#descriptions.get(name));
    return [
      this.#button("↑", t("labels.move-up", { name }), name !== order[0] && (() => this.#move(name, -1))),
      this.#button("↓", t("labels.move-down", { name }), name !== order.at(-1) && (() => this.#move(name, 1))),
      this.#button(t("labels.describe"), t("labels.describe-one", { name }), describe),
      this.#button(t("labels.rename"), t("labels.rename-one", { name }), () => this.#editor.rename(name)),
      this.#button(t("labels.retire"), t("labels.retire-one", { name }), () => this.#editor.retire([name], order)),
    ];
  }

  /** Shows the new order at once, so that the key can be pressed again without waiting for the server. */
  #move(name, step) {
    const index = this.#labels.findIndex((label) => label.name === name);
    this.#labels.splice(index + step, 0, ...this.#labels.splice(index, 1));
    this.#render();
    this.#editor.reorder(this.#order);
  }

  /** @param {(() => void) | false} click false disables the button */
  #button(text, label, click) {
    return actionButton("button quiet", text, click || null, { "aria-label": label, disabled: this.#isLocked || !click });
  }
}
