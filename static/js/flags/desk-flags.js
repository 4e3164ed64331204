import { actionButton, element, renderIfChanged } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { said } from "../ui/said.js";
import { showToast } from "../ui/toast.js";
import { askBeforeClosing } from "../ui/unsaved.js";
import { commentList, conversation } from "./conversation.js";
import { askForFlag } from "./flag-dialog.js";

const POLL_INTERVAL_MS = 60_000;
const LISTED_FLAGS = 5;

/** Flags on the desk: the experts' notes on the current task, and the user's own flags with their replies. */
export class DeskFlags {
  #api;
  #path;
  #user;
  #textContext;
  #readKey;
  #notes = element("div", { class: "stack tight" });
  #own = element("div", { class: "stack tight" });
  #flags = [];
  #task = null;

  /**
   * @param {{api: API, path: string, user: object, textContext: TextContext, container: HTMLElement}} options
   *   `path`: the project's API path
   */
  constructor({ api, path, user, textContext, container }) {
    this.#textContext = textContext;
    this.#api = api;
    this.#path = path;
    this.#user = user;
    this.#readKey = `quorum.read-comments.${user.id}`;
    container.append(element("div", { class: "stack", "aria-live": "polite" }, this.#notes, this.#own));
    this.#loadOwn();
    setInterval(() => document.hidden || this.#loadOwn(), POLL_INTERVAL_MS);
  }

  /** Shows the notes on a task, or none for null. */
  async show(task) {
    this.#task = task;
    this.#notes.replaceChildren();
    if (!task || !navigator.onLine) return;
    // Notes are optional, and the desk itself reports a lost connection.
    const { notes } = await this.#api.get(`/tasks/${task.id}/notes`).catch(() => ({ notes: [] }));
    if (task !== this.#task || notes.length === 0) return;
    this.#notes.replaceChildren(element("h2", {}, t("flags.notes")), commentList(notes));
  }

  /** Lets the user flag the current task. Returns the flag, or null if there is none. */
  async open() {
    const flag = this.#task && (await askForFlag(this.#api, this.#task, this.#textContext.isPassage));
    if (!flag) return null;
    showToast(flag.reason === "question" ? t("flags.asked") : t("flags.flagged"));
    this.#loadOwn();
    return flag;
  }

  async #loadOwn() {
    if (!navigator.onLine) return;
    const page = await this.#api.get(`${this.#path}/flags?author=me&limit=100`).catch(() => null);
    if (page) this.#flags = page.flags;
    this.#render();
  }

  /** The id of the last comment that the user has read, by flag. */
  get #read() {
    return JSON.parse(localStorage.getItem(this.#readKey) ?? "{}");
  }

  #render() {
    const read = this.#read;
    const hasReply = (flag) =>
      flag.comments.some(({ id, author }) => author !== this.#user.name && id > (read[flag.id] ?? 0));
    const listed = this.#flags
      .map((flag) => ({ flag, isUnread: hasReply(flag) }))
      .filter(({ flag, isUnread }) => isUnread || (flag.resolved_at === null && flag.comments.length > 0))
      .sort((a, b) => b.isUnread - a.isUnread)
      .slice(0, LISTED_FLAGS);
    renderIfChanged(this.#own, listed, () =>
      listed.length === 0
        ? []
        : [element("h2", {}, t("flags.yours")), element("ul", {}, listed.map((entry) => this.#item(entry)))],
    );
  }

  #item({ flag, isUnread }) {
    const mark = isUnread && element("span", { class: "verdict warn note" }, t("flags.new-reply"));
    const open = () => this.#openConversation(flag);
    return element("li", {}, actionButton("own-flag", [said(flag.comments[0].text), mark], open));
  }

  #openConversation(flag) {
    localStorage.setItem(this.#readKey, JSON.stringify({ ...this.#read, [flag.id]: flag.comments.at(-1).id }));
    const { audio, chunk } = flag.task;
    const close = element("button", { class: "button quiet", type: "button" }, t("common.close"));
    const dialog = openDialog(
      t(`flags.reason.${flag.reason}`),
      audio ? element("audio", { controls: true, src: audio, preload: "none" }) : said(chunk.text, { tag: "p" }),
      conversation(flag, { api: this.#api, path: this.#path }),
      element("div", {}, close),
    );
    close.addEventListener("click", askBeforeClosing(dialog, () => dialog.querySelector(".reply .input").value !== ""));
    dialog.addEventListener("close", () => this.#loadOwn());
  }
}
