import { byId } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { showProblem } from "../review/task-facts.js";
import { onPlainClick } from "../ui/plain-click.js";
import { MemberList } from "./member-list.js";
import { askForMerge } from "./merge-dialog.js";
import { SettleForm } from "./settle-form.js";

const PAGE_SIZE = 50;

/** Shows one group's tasks and lets an expert confirm, edit, merge or settle the group. */
export class GroupEditor {
  #page;
  #actions;
  #navigate;
  #members;
  #settleForm;
  /** The id in the address, or null while the list is shown. */
  #id = null;
  #group = null;
  #next = null;

  /**
   * @param {ProjectPage} page
   * @param {{actions: ActionHistory, navigate: (query: object) => Promise<void>}} parts
   */
  constructor(page, { actions, navigate }) {
    this.#page = page;
    this.#actions = actions;
    this.#navigate = navigate;
    this.#members = new MemberList(page);
    this.#settleForm = new SettleForm(page, (request) => this.#apply({ action: "settle", ...request }));
    const handlers = {
      confirm: () => this.#apply({ action: "confirm" }),
      remove: () => this.#apply({ action: "remove", tasks: this.#members.selected }),
      split: () => this.#apply({ action: "split", tasks: this.#members.selected }),
      dissolve: () => this.#apply({ action: "dissolve" }),
      merge: () => askForMerge(page, this.#group.id, (groups) => this.#apply({ action: "merge", groups })),
      "more-members": () => this.#loadMore(),
      "select-all": () => this.#selectAll(byId("select-all").checked),
    };
    for (const [id, handler] of Object.entries(handlers)) {
      byId(id).addEventListener("click", () => handler().catch((error) => showProblem(error.message)));
    }
    byId("back").href = pageURL(page.project, "groups");
    onPlainClick(byId("back"), async () => (await this.#settleForm.confirmDiscard()) && navigate({}));
  }

  async open(id) {
    this.#id = id;
    let page;
    try {
      page = await this.#fetch(null);
    } catch (error) {
      const back = { label: t("groups.back"), onClick: () => this.#navigate({}).then(() => this.#page.notice.clear()) };
      byId("group").hidden = true;
      return this.#page.notice.show("bad", error.message, [back]);
    }
    if (this.#id === id) this.#show(page);
  }

  hide() {
    this.#id = null;
    byId("group").hidden = true;
    this.#members.stopPlaying();
    this.#settleForm.hide();
  }

  #show({ group, tasks, next }) {
    const { id, state, basis } = group;
    this.#group = group;
    this.#setNext(next);
    byId("group-title").textContent = t(`groups.heading.${state}`, { group: String(id) });
    byId("group-facts").textContent = t(`groups.alike.${basis}`, { count: group.tasks });
    byId("changes").hidden = byId("selection").hidden = state !== "proposed" && state !== "confirmed";
    byId("confirm").hidden = state !== "proposed";
    showProblem();
    this.#members.show(group, tasks);
    byId("group").hidden = false;
    if (state === "confirmed" && tasks.length > 0) this.#settleForm.show(group, tasks[0]);
    else this.#settleForm.hide();
    byId("group-title").focus();
  }

  #setNext(next) {
    this.#next = next;
    byId("more-members").parentElement.hidden = next === null;
  }

  #fetch(after) {
    const query = new URLSearchParams({ limit: PAGE_SIZE, ...(after && { after }) });
    return this.#page.api.get(`${this.#page.path}/groups/${encodeURIComponent(this.#id)}?${query}`);
  }

  async #loadMore() {
    const after = this.#next;
    const { group, tasks, next } = await this.#fetch(after);
    if (group.id !== this.#group.id || after !== this.#next) return;
    if (group.revision !== this.#group.revision) {
      await this.open(this.#id);
      throw new Error(t("groups.changed"));
    }
    this.#members.append(tasks);
    this.#setNext(next);
  }

  /** "All" includes the tasks that are not listed yet. */
  async #selectAll(isSelected) {
    while (isSelected && this.#next !== null) await this.#loadMore();
    this.#members.selectAll(isSelected);
  }

  /** Sends an action with the revision on display, so that the server rejects it if the group has changed since. */
  async #apply(request) {
    const { id, revision } = this.#group;
    const { act, group } = await this.#page.api.post(`${this.#page.path}/groups/${id}/acts`, { revision, ...request });
    if (request.action === "settle") {
      this.#settleForm.markSaved();
      this.#settleForm.hide();
    }
    await (group.state === "dissolved" || group.state === "settled" ? this.#navigate({}) : this.open(this.#id));
    await this.#actions.announce(act);
  }
}
