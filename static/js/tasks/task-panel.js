import { uncountedAnswersOnRequest } from "../annotate/uncounted-answers.js";
import { byId, element, flexRow, renderIfChanged } from "../dom.js";
import { formatSeconds } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { taskState } from "../ui/status.js";
import { loadNeighbours, saidAround } from "./neighbours.js";
import { answerSections, contentOf, decisions, factsOf, hiddenAnswers, ownAnswer, withheldNotice } from "./task-details.js";

/** The task beside the list. On a narrow screen it lies over the list, and only when it was opened. */
export class TaskPanel extends EventTarget {
  #page;
  #address;
  #onChange;
  #panel = byId("panel");
  /** Resolves to the player, which is loaded with the first recording. */
  #player = null;
  #room = matchMedia("(min-width: 80rem)");
  #row = null;
  /** Settles when the recording of `#row` has loaded. */
  #loading = null;
  #loadedTask = null;
  /** The task to play as soon as it is shown. */
  #taskToPlay = null;

  /** @param {{onChange: () => void}} options `onChange` follows a change to the task, or opening its answers */
  constructor(page, address, { onChange }) {
    super();
    this.#page = page;
    this.#address = address;
    this.#onChange = onChange;
    this.#room.addEventListener("change", () => this.show(this.#row).catch((error) => page.notice.showError(error)));
    byId("close-panel").addEventListener("click", () => this.close());
  }

  get isBesideList() {
    return this.#room.matches;
  }

  get coversList() {
    return !this.isBesideList && !this.#panel.hidden;
  }

  get hasAudio() {
    return this.#loadedTask !== null;
  }

  close() {
    this.#address.change({ task: "" });
  }

  /** Plays or pauses a task, now or as soon as it is shown. */
  async play(task = this.#loadedTask) {
    if (task !== this.#loadedTask) return void (this.#taskToPlay = task);
    this.#taskToPlay = null;
    await this.#loading;
    if (task === this.#loadedTask) await (await this.#player).toggle();
  }

  /** @param {object | null} row an item of the task search */
  async show(row) {
    const isOther = row?.id !== this.#row?.id;
    this.#row = row;
    this.#setVisible(row !== null && (this.isBesideList || this.#address.get("task") !== ""));
    this.#loadRecording(this.#panel.hidden || row.chunk.text !== null ? null : row);
    if (this.#panel.hidden) return;
    renderIfChanged(byId("panel-head"), [row.id, row.state], () => heading(row));
    // Asking for the answers records them as seen, so it is done only if the row shows them already.
    // Seeing one's own answer that way would make it final.
    const others = row.annotators.length - (row.own_answer === null ? 0 : 1);
    const hasAnswers = !row.hidden && (others > 0 || row.state !== "open" || row.second_look);
    if (isOther) this.#panel.scrollTop = 0;
    if (isOther) this.#showBody(row, null, hasAnswers);
    const [task, neighbours] = await Promise.all([
      hasAnswers ? this.#page.api.get(`/tasks/${row.id}`) : null,
      loadNeighbours(this.#page, row),
    ]);
    if (this.#row === row) this.#showBody(row, task, false, neighbours);
  }

  #setVisible(isVisible) {
    const wasCovering = byId("list").inert;
    this.#panel.hidden = !isVisible;
    byId("list").inert = byId("header").inert = this.coversList;
    if (this.coversList && !wasCovering) this.#panel.focus();
    if (wasCovering && !this.coversList) this.dispatchEvent(new Event("close"));
  }

  #loadRecording(row) {
    byId("panel-player").hidden = row === null;
    if ((row?.id ?? null) === this.#loadedTask) return;
    this.#loadedTask = row?.id ?? null;
    if (row === null) return void this.#player.then((player) => player.unload());
    this.#player ??= createPlayer(this.#page.api);
    const [audio, peaks] = ["audio", "peaks"].map((file) => this.#page.api.url(`/tasks/${row.id}/${file}`));
    this.#loading = this.#player.then((player) => player.load({ id: row.id, audio, peaks, chunk: row.chunk }));
    if (this.#taskToPlay === row.id) this.play();
  }

  #showBody(row, task, isLoading, neighbours = [null, null]) {
    const hadFocus = byId("panel-body").contains(document.activeElement);
    renderIfChanged(byId("panel-body"), [row, task, neighbours], () => [
      withheldNotice(this.#page, row),
      contentOf(this.#page, row),
      task && answerSections(this.#page, row, task, this.#onChange),
      row.hidden && hiddenAnswers(this.#page, row, () => this.#reveal(row), this.#onChange),
      !task && !row.hidden && !isLoading && [
        ownAnswer(this.#page.project, row) ?? element("p", {}, t("tasks.why.unanswered")),
        flexRow(decisions(this.#page, row, this.#onChange)),
        uncountedAnswersOnRequest(this.#page.api, this.#page.project, row),
      ],
      saidAround(neighbours),
      !isLoading && factsOf(this.#page, row),
    ]);
    if (hadFocus && document.activeElement === document.body) this.#panel.focus();
  }

  async #reveal({ id }) {
    if (!(await this.#page.notice.attempt(() => this.#page.api.get(`/tasks/${id}`)))) return;
    this.#onChange();
  }
}

async function createPlayer(api) {
  const { Player } = await import("../player/player.js");
  return new Player(api, { tape: byId("tape"), controls: byId("controls") }, { compact: true, keys: false });
}

function heading({ id, state, chunk }) {
  const { filename: name, start } = chunk;
  const place = start === null ? name : t("tasks.panel.place", { name, time: formatSeconds(start) });
  return [
    element("h2", { id: "panel-title" }, t("tasks.task", { task: String(id) })),
    taskState(state),
    element("bdi", { class: "name push note muted", title: place }, place),
  ];
}
