import { actionButton, element, tightStack } from "../dom.js";
import { t } from "../i18n/messages.js";

/** An area of the page that shows one message at a time. Screen readers announce each message. */
export class Notice {
  #saysUnreachable = false;

  /** @param {HTMLElement} container an empty element */
  constructor(container = element("div", { class: "notice-area" })) {
    this.element = container;
  }

  /**
   * @param {"good" | "warn" | "bad"} tone
   * @param {string} text
   * @param {{label: string, onClick: () => void}[]} actions buttons beside the text
   */
  show(tone, text, actions = []) {
    const buttons = actions.map(({ label, onClick }) => actionButton("button small", label, onClick));
    this.#saysUnreachable = false;
    const role = tone === "good" ? "status" : "alert";
    this.element.replaceChildren(element("div", { class: `notice ${tone}`, role }, element("p", {}, text), buttons));
  }

  /**
   * Shows an error, with a button to retry if that may help.
   *
   * @param {any} error
   * @param {(() => void) | null} [retry]
   */
  showError(error, retry = null) {
    const mayRetry = retry !== null && error.isTemporary;
    this.show("bad", error.message, mayRetry ? [{ label: t("common.try-again"), onClick: retry }] : []);
    this.#saysUnreachable = error.status === 0;
  }

  /** The server has answered, so a message that it cannot be reached is out of date. */
  clearUnreachable() {
    if (this.#saysUnreachable) this.clear();
  }

  /**
   * Runs an action and shows its error. Resolves to whether it succeeded.
   *
   * @param {() => unknown} action
   * @param {(() => void) | null} [retry]
   */
  async attempt(action, retry = null) {
    try {
      await action();
      return true;
    } catch (error) {
      this.showError(error, retry);
      return false;
    }
  }

  /** @type {(load: () => unknown) => Promise<boolean>} like `attempt`, but replaces any message and offers a retry */
  loading(load) {
    this.clear();
    return this.attempt(load, () => this.loading(load));
  }

  clear() {
    this.element.replaceChildren();
  }
}

/** A notice of several paragraphs, with buttons beside them. */
export function noticeBox(tone, role, paragraphs, ...buttons) {
  return element("div", { class: `notice ${tone}`, role }, tightStack(paragraphs), buttons);
}
