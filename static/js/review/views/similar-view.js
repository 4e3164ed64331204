import { shapeOf } from "../../answers/shapes.js";
import { t } from "../../i18n/messages.js";
import { playable } from "../../task-screen/playable.js";
import { DecisionScreen } from "../decision-screen.js";
import { applyActs } from "../groups/group-acts.js";
import { MemberList } from "../groups/member-list.js";
import { askForMerge } from "../groups/merge-dialog.js";
import { KeptDrafts } from "./kept-drafts.js";

/** Each listed task counts as seen, so a large group is loaded on request. */
const PAGE_SIZE = 50;

/** A group of similar tasks, which get one label. That starts empty, whatever the annotators answered. */
export class SimilarView {
  #page;
  #inbox;
  #screen;
  #members;
  /** @type {KeptDrafts<import("../decision-screen.js").Draft & {leftOut: number[]}>} */
  #drafts = new KeptDrafts("group");
  /** @type {import("../inbox.js").Item} */
  #item = { kind: "group", id: 0 };
  /** @type {any} as it is on display */
  #group = null;
  /** @type {number | null} the cursor for more of its tasks */
  #next = null;
  #isSending = false;

  /**
   * @param {import("../inbox.js").Page} page
   * @param {HTMLElement} container
   * @param {import("../inbox.js").Inbox} inbox
   */
  constructor(page, container, inbox) {
    this.#page = page;
    this.#inbox = inbox;
    const onChange = () => this.#onChange();
    this.#members = new MemberList(page.project, {
      onChange,
      onListen: (task, isLoaded) => {
        const { player } = this.#screen;
        return isLoaded ? player.toggle() : player.load(playable(page.api, task));
      },
      onMore: () => this.#exclusively(() => this.#loadMore()),
    });
    this.#screen = new DecisionScreen(page, container, { onEdit: onChange, commands: this.#commands() });
  }

  get isEdited() {
    return this.#drafts.isEdited;
  }

  /** @param {import("../inbox.js").Item} item */
  async open({ id }) {
    const page = await this.#fetch(id, null).catch((error) => {
      if (error.status !== 404) throw error;
    });
    if (!page || page.tasks.length === 0) return false;
    const { group, tasks: [first] } = page;
    const isEditable = group.state !== "settled";
    const draft = isEditable ? this.#drafts.get(id) : null;
    [this.#group, this.#next] = [group, page.next];
    this.#members.start(group, first, draft?.leftOut ?? []);
    this.#members.append(page.tasks, { hasMore: page.next !== null, isEditable });
    // A locked screen would disable the button for more, and an unticked task must be in sight.
    while (this.#next !== null && (!isEditable || this.#members.hasUnlisted)) await this.#loadMore();
    this.#members.forgetUnlisted();
    const parts = { heading: heading(group), above: [this.#members.element] };
    const value = isEditable ? "" : (first.consensus?.label ?? "");
    this.#screen.show(exampleOf(this.#page.project, first), { ...parts, value, isLocked: !isEditable });
    this.#screen.asksWhy = isEditable;
    this.#screen.restore(draft);
    for (const command of ["submit", "dissolve"]) this.#screen.actions.button(command).hidden = !isEditable;
    this.#onChange();
    const { number, chunk } = first;
    return (this.#item = { kind: "group", id, task: first.id, number, chunk, tasks: group.tasks });
  }

  close() {
    this.#group = null;
    this.#screen.close();
  }

  /** @returns {import("../../task-screen/action-row.js").Command[]} */
  #commands() {
    const isEditable = () => this.#group.state !== "settled";
    const leavesSomeOut = () => this.#members.leftOut.size > 0 && this.#tickedCount > 0;
    const once = (/** @type {() => Promise<unknown>} */ work) => () => this.#exclusively(work);
    const edit = (/** @type {string} */ action) => once(() => this.#edit({ action, tasks: [...this.#members.leftOut] }));
    const dissolve = once(() => this.#finish([{ action: "dissolve" }]));
    const later = t("review.later");
    return [
      { id: "submit", action: "submit", look: "primary", label: "", when: isEditable, run: once(() => this.#settle()) },
      { id: "dissolve", look: "outlined", label: t("groups.dissolve"), when: isEditable, run: dissolve },
      { id: "skip", action: "skip", look: "quiet", label: later, keyName: later, run: () => this.#inbox.later(this.#item) },
      { id: "tick-all", look: "menu", label: t("groups.tick-all"), when: isEditable, run: () => this.#members.tickAll(true) },
      { id: "untick-all", look: "menu", label: t("groups.untick-all"), when: isEditable, run: once(() => this.#untickAll()) },
      { id: "remove", look: "menu", label: t("groups.remove"), when: leavesSomeOut, run: edit("remove") },
      { id: "split", look: "menu", label: t("groups.split"), when: leavesSomeOut, run: edit("split") },
      { id: "merge", look: "menu", label: t("groups.merge"), when: isEditable, run: once(() => this.#merge()) },
      {
        id: "confirm",
        look: "menu",
        label: t("groups.confirm"),
        when: () => this.#group.state === "proposed" && this.#members.leftOut.size === 0,
        run: once(() => this.#edit({ action: "confirm" })),
      },
    ];
  }

  get #tickedCount() {
    return this.#group.tasks - this.#members.leftOut.size;
  }

  #onChange() {
    const { input, actions, draft } = this.#screen;
    const leftOut = [...this.#members.leftOut];
    this.#drafts.set(this.#group.id, draft || leftOut.length > 0 ? { ...draft, leftOut } : null);
    actions.rename("submit", t("groups.settle", { count: this.#tickedCount }));
    actions.setWaiting("submit", input.value === "" || this.#tickedCount === 0);
  }

  /** @type {(id: number, after: number | null) => Promise<{group: any, tasks: any[], next: number | null}>} */
  #fetch(id, after) {
    return this.#page.api.get(`${this.#page.path}/groups/${id}?limit=${PAGE_SIZE}${after === null ? "" : `&after=${after}`}`);
  }

  async #loadMore() {
    const shown = this.#group;
    const { group, tasks, next } = await this.#fetch(shown.id, this.#next);
    if (shown !== this.#group) return;
    if (group.revision !== shown.revision) throw Object.assign(new Error(t("groups.changed")), { status: 409 });
    this.#next = next;
    this.#members.append(tasks, { hasMore: next !== null, isEditable: group.state !== "settled" });
  }

  async #untickAll() {
    while (this.#group && this.#next !== null) await this.#loadMore();
    if (this.#group) this.#members.tickAll(false);
  }

  async #settle() {
    const { input, actions } = this.#screen;
    if (this.#tickedCount === 0) return actions.showProblem(t("groups.none-ticked"));
    if (input.value === "") return this.#screen.refuse(input.draft === "" ? t("groups.missing") : input.missingMessage);
    const tasks = [...this.#members.leftOut];
    await this.#finish([
      ...(tasks.length > 0 ? [{ action: "remove", tasks }] : []),
      ...(this.#group.state === "proposed" ? [{ action: "confirm" }] : []),
      { action: "settle", label: input.value, ...this.#screen.reasons },
    ]);
  }

  async #merge() {
    const shown = this.#group;
    const groups = await askForMerge(this.#page, shown.id);
    if (groups?.length && shown === this.#group) await this.#edit({ action: "merge", groups });
  }

  /** @param {object[]} requests after which the group needs nothing more from this reviewer */
  async #finish(requests) {
    const item = this.#item;
    const { group, outcome } = await applyActs(this.#page, this.#group, requests);
    this.#drafts.set(item.id, null);
    if (group.state !== "confirmed") return void this.#inbox.done(item, outcome);
    // It stays in the list until a second reviewer has labeled it.
    this.#inbox.changed(item, outcome);
    if (this.#group?.id === item.id) this.#inbox.later(item);
  }

  /** @param {object} request after which the group is shown again */
  async #edit(request) {
    const item = this.#item;
    const { outcome } = await applyActs(this.#page, this.#group, [request]);
    const draft = this.#drafts.get(item.id);
    if (draft && "tasks" in request) this.#drafts.set(item.id, { ...draft, leftOut: [] });
    this.#inbox.changed(item, outcome);
    if (this.#group?.id === item.id) await this.#inbox.open(item);
  }

  /** @param {() => Promise<unknown>} work is left out while other work is under way, so nothing is sent twice */
  async #exclusively(work) {
    const item = this.#item;
    if (this.#isSending) return;
    this.#isSending = true;
    try {
      await work();
    } catch (/** @type {any} */ error) {
      // The group may have another revision by now.
      if (this.#group?.id === item.id && !error.isTemporary) await this.#inbox.open(item);
      if (this.#group?.id === item.id) this.#screen.actions.showProblem(error.message);
      else this.#page.notice.showError(error);
    } finally {
      this.#isSending = false;
    }
  }
}

/** @param {any} group */
function heading({ state, basis, tasks: count }) {
  if (state === "settled") return { title: t("groups.heading.settled", { count }) };
  return { title: t(`groups.heading.${basis}`, { count }), sequel: t("groups.untick") };
}

/** @type {(project: any, task: any) => any} the list has the texts, so a task is shown only if the input works on it */
function exampleOf(project, task) {
  const { marksText, hasQuestions } = shapeOf(project);
  return marksText || hasQuestions || task.chunk.text === null || task.chunk.a !== null ? task : null;
}
