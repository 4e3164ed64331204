import { uncountedAnswersOnRequest } from "../annotate/uncounted-answers.js";
import { byId, element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { Player } from "../player/player.js";
import { taskState } from "../ui/status.js";
import { loadNeighbours, saidAround } from "./neighbours.js";
import { comparedTexts, contentOf } from "./task-content.js";
import { answerSections, decisions, foldsOf, hiddenAnswers, modelVerdict, ownAnswer, withheldNotice } from "./task-details.js";
import { taskName } from "./task-numbers.js";

/** The task beside the list. On a narrow screen it lies over the list, and only when it was opened. */
export class TaskPanel extends EventTarget {
  #page;
  #address;
  #onChange;
  #panel = byId("panel");
  /** The player, which is made for the first recording. */
  #player = null;
  #room = matchMedia("(min-width: 80rem)");
  #row = null;
  /** Until it is closed, a panel beside the list shows the first task. */
  #wasClosed = false;
  /** Settles when the recording of `#row` has loaded. */
  #loading = null;
  #loadedTask = null;
  #openFolds = new Map();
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

  get isOpen() {
    return !this.#panel.hidden;
  }

  get coversList() {
    return !this.isBesideList && !this.#panel.hidden;
  }

  get hasAudio() {
    return this.#loadedTask !== null;
  }

  close() {
    if (this.isBesideList) {
      this.#wasClosed = true;
      this.#setVisible(false);
      this.#loadRecording(null);
      this.dispatchEvent(new Event("close"));
    }
    this.#address.change({ task: "" });
  }

  /** Plays or pauses a task, now or as soon as it is shown. */
  async play(task = this.#loadedTask) {
    if (task !== this.#loadedTask) return void (this.#taskToPlay = task);
    this.#taskToPlay = null;
    await this.#loading;
    if (task === this.#loadedTask) await this.#player.toggle();
  }

  /** @param {object | null} row an item of the task search */
  async show(row) {
    const isOther = row?.id !== this.#row?.id;
    this.#row = row;
    this.#setVisible(row !== null && ((this.isBesideList && !this.#wasClosed) || this.#address.get("task") !== ""));
    this.#loadRecording(this.#panel.hidden || row.chunk.text !== null ? null : row);
    if (this.#panel.hidden) return;
    renderIfChanged(byId("panel-head"), [row.id, row.state], () => heading(row));
    // Asking for the answers records them as seen, so it is done only if the row shows them already.
    // Seeing one's own answer that way would make it final.
    const others = row.annotators.length - (row.own_answer === null ? 0 : 1);
    const hasAnswers = !row.hidden && (others > 0 || row.state !== "open" || row.second_look);
    if (isOther) byId("panel-scroll").scrollTop = 0;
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
    if (row === null) return void this.#player.unload();
    this.#player ??= createPlayer(this.#page.api);
    const [audio, peaks] = ["audio", "peaks"].map((file) => this.#page.api.url(`/tasks/${row.id}/${file}`));
    this.#loading = this.#player.load({ id: row.id, audio, peaks, chunk: row.chunk });
    if (this.#taskToPlay === row.id) this.play();
  }

  #showBody(row, task, isLoading, neighbours = [null, null]) {
    const hadFocus = this.#panel.contains(document.activeElement);
    const folds = () => [...this.#panel.querySelectorAll("[data-fold]")];
    for (const fold of folds()) this.#openFolds.set(fold.dataset.fold, fold.open);
    renderIfChanged(byId("panel-body"), [row, task, neighbours], () => [
      withheldNotice(this.#page, row),
      contentOf(this.#page, row),
      task && answerSections(this.#page, row, task, this.#onChange),
      modelVerdict(this.#page.project, row),
      row.hidden && hiddenAnswers(this.#page, row, () => this.#reveal(row)),
      !task && !row.hidden && !isLoading && [
        ownAnswer(this.#page.project, row) ?? element("p", {}, t("tasks.why.unanswered")),
        uncountedAnswersOnRequest(this.#page.api, this.#page.project, row),
      ],
      saidAround(neighbours),
      !isLoading && [comparedTexts(this.#page, row), foldsOf(this.#page, row, task, this.#onChange)],
    ]);
    for (const fold of folds()) fold.open = this.#openFolds.get(fold.dataset.fold) ?? false;
    renderIfChanged(byId("panel-actions"), [row, task], () => !isLoading && decisions(this.#page, row, task, this.#onChange));
    if (hadFocus && document.activeElement === document.body) this.#panel.focus();
  }

  async #reveal({ id }) {
    const { api, path, notice } = this.#page;
    const model = this.#address.compared.show_model;
    const query = new URLSearchParams({ tasks: id, model, reveal: "true" });
    // The task's own call shows only people's answers, so a search opens the model's verdict.
    const open = () => Promise.all([api.get(`/tasks/${id}`), model && api.get(`${path}/task-search?${query}`)]);
    if (await notice.attempt(open)) this.#onChange();
  }
}

function createPlayer(api) {
  return new Player(api, { tape: byId("panel-tape"), controls: byId("controls") }, { compact: true, keys: false });
}

function heading(row) {
  return [element("h2", { id: "panel-title" }, taskName(row)), taskState(row.state)];
}
