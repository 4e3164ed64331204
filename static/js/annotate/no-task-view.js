import { byId, element, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { emptyState } from "../ui/status.js";

/** What the desk shows without a task: why there is none, and the next step. */
export class NoTaskView {
  #api;
  #project;
  #onCheck;
  #container = byId("no-task");
  #request = null;

  /** @param {() => void} onCheck asks for a task now */
  constructor(api, project, onCheck) {
    this.#api = api;
    this.#project = project;
    this.#onCheck = onCheck;
  }

  hide() {
    this.#show(null, () => []);
  }

  showLoading() {
    this.#show("loading", () => element("p", { class: "muted" }, t("desk.loading")));
  }

  showOffline() {
    this.#showEmpty("offline", t("desk.none.offline.title"), t("desk.none.offline.text"), [this.#checkButton()]);
  }

  showError({ message }) {
    this.#showEmpty(message, t("desk.none.stopped"), message, [this.#checkButton(), projectsLink()]);
  }

  async showDone() {
    const request = (this.#request = this.#api.get("/work").catch(() => null));
    const work = (await request)?.projects.find(({ project }) => project === this.#project.id);
    if (request !== this.#request) return;
    const state = ["done", "empty"].includes(work?.labeling) ? work.labeling : "waiting";
    const step = this.#nextStep(state, work?.contested ?? 0);
    const actions = [step ?? projectsLink("primary"), this.#checkButton()];
    const key = [state, step?.href];
    this.#showEmpty(key, t(`desk.none.${state}.title`), t(`desk.none.${state}.text`), actions);
  }

  #nextStep(state, contested) {
    const link = (page, text) => element("a", { class: "button primary", href: pageURL(this.#project, page) }, text);
    if (contested > 0) return link("adjudicate", t("desk.none.settle"));
    const mayUpload = this.#project.permissions.includes("curate");
    return state === "empty" && mayUpload ? link("sources", t("desk.none.upload")) : null;
  }

  #checkButton() {
    const properties = { class: "button quiet", type: "button", on: { click: this.#onCheck } };
    return element("button", properties, t("desk.none.check"));
  }

  /** @param {*} key tells the views apart, so that an unchanged one keeps the focus */
  #showEmpty(key, title, text, actions) {
    const previous = this.#container.firstChild;
    this.#show(key, () => emptyState(title, text, element("div", { class: "row" }, actions)));
    if (this.#container.firstChild === previous) return;
    const heading = this.#container.querySelector("h2");
    heading.tabIndex = -1;
    heading.focus();
  }

  #show(key, render) {
    this.#request = null;
    this.#container.hidden = key === null;
    renderIfChanged(this.#container, key, render);
  }
}

function projectsLink(kind = "quiet") {
  return element("a", { class: `button ${kind}`, href: "/" }, t("desk.none.projects"));
}
