import { LabelField } from "../answers/label-field.js";
import { answerText } from "../answers/shapes.js";
import { badge, byId, element } from "../dom.js";
import { formatPlural } from "../i18n/format.js";
import { countAnswers, taskSummary } from "./task-summary.js";

const PAGE_SIZE = 50;

/** Shows one group's tasks and lets an expert confirm, edit, merge or settle the group. */
export class GroupEditor {
  #api;
  #path;
  #project;
  #notice;
  #actions;
  #onLeave;
  #label;
  #group = null;
  #tasks = [];
  #next = null;

  /** @param {object} parts `api`, `project`, `notice`, `actions` (an `ActionHistory`), `onLeave` */
  constructor({ api, project, notice, actions, onLeave }) {
    this.#api = api;
    this.#path = `/projects/${project.id}/groups`;
    this.#project = project;
    this.#notice = notice;
    this.#actions = actions;
    this.#onLeave = onLeave;
    this.#label = new LabelField(project);
    this.#bindControls();
  }

  get isOpen() {
    return this.#group !== null;
  }

  async open(id) {
    try {
      await this.#fetch(id);
      await this.#showMergeCandidates();
    } catch (error) {
      this.#notice.show("bad", error.message);
      return this.#leave();
    }
    byId("group").hidden = false;
    byId("group-title").focus();
  }

  /** Reloads the group, and closes it if it has been dissolved. */
  async reload() {
    const { id } = this.#group;
    await this.open(id);
    if (this.#group?.state === "dissolved") this.#leave();
  }

  #bindControls() {
    const handlers = {
      confirm: () => this.#submit({ action: "confirm" }),
      remove: () => this.#submit({ action: "remove", tasks: this.#selected() }),
      split: () => this.#submit({ action: "split", tasks: this.#selected() }),
      dissolve: () => this.#submit({ action: "dissolve" }),
    };
    for (const [id, handler] of Object.entries(handlers)) byId(id).addEventListener("click", handler);
    byId("back").addEventListener("click", () => this.#leave());
    byId("more-members").addEventListener("click", () => this.#loadMore());
    byId("members").addEventListener("change", () => this.#updateButtons());
    byId("merge").addEventListener("submit", (event) => {
      event.preventDefault();
      this.#submit({ action: "merge", groups: [Number(byId("others").value)] });
    });
    byId("settle").addEventListener("input", () => {
      byId("problem").hidden = true;
    });
    byId("settle").addEventListener("submit", (event) => {
      event.preventDefault();
      this.#settle();
    });
  }

  #selected() {
    return [...byId("members").querySelectorAll("input:checked")].map(({ value }) => Number(value));
  }

  async #loadMore() {
    try {
      await this.#fetch(this.#group.id, this.#next);
    } catch (error) {
      this.#showError(error.message);
    }
  }

  #settle() {
    const label = this.#label.value;
    if (label.trim() === "") return this.#showError("Choose or write the label of all these tasks first.");
    return this.#submit({ action: "settle", label, note: byId("note").value.trim() });
  }

  /** Sends an action with the revision on display, so that the server rejects it if the group has changed since. */
  async #submit(draft) {
    const { id, revision } = this.#group;
    let outcome;
    try {
      outcome = await this.#api.post(`${this.#path}/${id}/acts`, { revision, ...draft });
    } catch (error) {
      return this.#showError(error.message);
    }
    await this.#actions.announce(outcome.act);
    if (outcome.group.state === "dissolved" || outcome.group.state === "settled") return this.#leave();
    return this.reload();
  }

  /** @param {number | null} after the id of the last task shown, or null for the first page */
  async #fetch(id, after = null) {
    const query = new URLSearchParams({ limit: PAGE_SIZE });
    if (after !== null) query.set("after", after);
    const page = await this.#api.get(`${this.#path}/${id}?${query}`);
    if (after !== null && page.group.revision !== this.#group.revision) {
      await this.#fetch(id);
      return this.#showError("Somebody else changed the group, so it was reloaded.");
    }
    this.#group = page.group;
    this.#tasks = after === null ? page.tasks : [...this.#tasks, ...page.tasks];
    this.#next = page.next;
    this.#show(after === null);
  }

  /** Renders the group. `isNew` is false after loading more tasks, which keeps the selection and the label. */
  #show(isNew) {
    const { id, state, tasks, basis } = this.#group;
    const isActive = state === "proposed" || state === "confirmed";
    byId("group-title").replaceChildren(`Group ${id} `, badge(state));
    const reason = basis === "text" ? "Their texts are similar." : "Their most frequent answers are similar.";
    byId("group-facts").textContent = `${formatPlural(tasks, "task", "tasks")}. ${reason}`;
    const selected = isNew ? [] : this.#selected();
    byId("members").replaceChildren(...this.#tasks.map((task) => this.#member(task)));
    for (const box of byId("members").querySelectorAll("input")) box.checked = selected.includes(Number(box.value));
    byId("more-members").hidden = this.#next === null;
    byId("changes").hidden = !isActive;
    byId("confirm").hidden = state !== "proposed";
    byId("settle").hidden = state !== "confirmed";
    byId("problem").hidden = true;
    this.#updateButtons();
    if (!isNew) return;
    this.#label.show(this.#tasks[0]?.chunk, countAnswers(this.#tasks)[0]?.answer ?? "");
    byId("note").value = "";
  }

  #member(task) {
    const answers = countAnswers([task]).map(
      ({ answer, votes }) => `${answerText(this.#project, answer, task.chunk)} (${votes})`,
    );
    return element(
      "li",
      {},
      element(
        "label",
        { class: "member" },
        element("input", { type: "checkbox", value: task.id }),
        element("span", { class: "excerpt", dir: "auto" }, taskSummary(task, "text", this.#project)),
        badge(task.state),
        element(
          "span",
          { class: "answers small muted", dir: "auto" },
          `Task ${task.id} · ${answers.length === 0 ? "no answers" : answers.join(" · ")}`,
        ),
      ),
      task.chunk.text === null &&
        element("audio", { controls: true, preload: "none", src: `/api/v1/tasks/${task.id}/audio` }),
    );
  }

  /** Lists the groups that can be merged into this one. */
  async #showMergeCandidates() {
    const pages = await Promise.all(
      ["proposed", "confirmed"].map((state) => this.#api.get(`${this.#path}?state=${state}&limit=100`)),
    );
    const others = pages.flatMap((page) => page.groups).filter(({ group }) => group.id !== this.#group.id);
    byId("merge").hidden = others.length === 0 || byId("changes").hidden;
    byId("others").replaceChildren(
      ...others.map(({ group, example }) => {
        const text = taskSummary(example, group.basis, this.#project).slice(0, 60);
        return element("option", { value: group.id }, `${group.id}: ${text} (${group.tasks})`);
      }),
    );
  }

  /** Removing and splitting need a selection that leaves at least one task in the group. */
  #updateButtons() {
    const count = byId("members").querySelectorAll("input:checked").length;
    for (const id of ["remove", "split"]) byId(id).disabled = count === 0 || count >= this.#group.tasks;
  }

  #showError(problem) {
    byId("problem").textContent = problem;
    byId("problem").hidden = false;
  }

  #leave() {
    this.#group = null;
    byId("group").hidden = true;
    return this.#onLeave();
  }
}
