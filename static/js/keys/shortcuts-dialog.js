import { actionButton, element, flexRow } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { hasMessage, t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { FIXED_KEYS } from "./actions.js";
import { digitOf, isComposing, isTypingKey, keyLabel, keyOf } from "./key-names.js";
import { assignKey, keysOf, removeKey, resetKeys } from "./keymap.js";
import { preferenceSwitch } from "./preference-switch.js";

/**
 * Opens the dialog in which a person looks up and changes keys.
 *
 * @param {{action: string, name?: string}[]} actions
 * @param {Node[]} sections further keys and settings of the page
 */
export function showShortcutsDialog(actions, sections) {
  const list = new KeyList(actions);
  const hasPlayer = actions.some(({ action }) => action === "play");
  const tabSwitch = hasPlayer && preferenceSwitch("tab-plays", t("keys.tab-plays"));
  if (tabSwitch) tabSwitch.addEventListener("change", () => list.render());
  const dialog = openDialog(
    t("keys.title"),
    element("p", { class: "muted" }, t("keys.introduction"), hasPlayer && ` ${t("keys.pedals")}`),
    list.element,
    tabSwitch,
    sections,
    element(
      "div",
      { class: "stack tight shortcuts-foot" },
      list.status,
      flexRow(
        actionButton("button", t("common.close"), () => dialog.close()),
        actionButton("button", t("keys.reset"), () => list.reset()),
      ),
    ),
  );
  dialog.classList.add("shortcuts", "dense");
  const title = dialog.querySelector("h2");
  title.tabIndex = -1;
  title.focus();
  return dialog;
}

/** The actions with their keys. After "Add a key", the next key that is pressed goes to that action. */
class KeyList {
  element = element("ul", { class: "key-list" });
  status = element("p", { role: "status" });
  #actions;
  /** The action that waits for a key, or null. */
  #waiting = null;

  constructor(actions) {
    this.#actions = actions;
    this.element.addEventListener("keydown", (event) => this.#capture(event));
    // Firefox clicks a button when Space comes up, even if the key was just assigned.
    this.element.addEventListener("keyup", (event) => {
      if (event.target.dataset.justAssigned === event.code) event.preventDefault();
      delete event.target.dataset.justAssigned;
    });
    this.render();
  }

  reset() {
    resetKeys();
    this.#report(null, t("keys.were-reset"));
  }

  render() {
    const shown = this.#actions.filter(({ action }) => action !== "leave" || !this.#isLeavingShared);
    this.element.replaceChildren(...shown.map(({ action }) => this.#row(action)));
  }

  /** While leaving and skipping have the same keys, one row says which comes first. */
  get #isLeavingShared() {
    const keys = keysOf("leave").join();
    return keys !== "" && keys === keysOf("skip").join() && this.#actions.some(({ action }) => action === "skip");
  }

  #row(action) {
    const name = this.#nameOf(action);
    const isWaiting = action === this.#waiting;
    const keys = keysOf(action).map((key) => {
      const remove = () => {
        removeKey(action, key);
        this.#report(action, t("keys.removed", { key: keyLabel(key), action: name }));
      };
      const label = t("keys.remove", { key: keyLabel(key), action: name });
      const shown = element("kbd", { dir: "ltr" }, keyLabel(key));
      return actionButton("assigned-key", shown, remove, { "aria-label": label, title: label });
    });
    const toggle = () => this.#report(action, isWaiting ? "" : t("keys.press", { action: name }), !isWaiting);
    const add = actionButton("button quiet", t("keys.add"), toggle, {
      "aria-label": t("keys.add-for", { action: name }),
      "aria-pressed": String(isWaiting),
      dataset: { adds: action },
    });
    const text = action === "skip" && this.#isLeavingShared ? t("keys.leave-or", { action: name }) : name;
    return element("li", {}, element("bdi", {}, text), element("span", { class: "assigned-keys" }, keys, add));
  }

  #capture(event) {
    const action = this.#waiting;
    const key = action === null || isComposing(event) ? null : keyOf(event);
    if (key === null) return;
    event.preventDefault();
    if (event.repeat) return;
    if (key === "Escape" || key === "Shift+Tab") return this.#report(action, "");
    if (digitOf(event) !== null) return this.#report(action, t("keys.digits-are-taken"), true);
    const losers = assignKey(action, key).map((other) => this.#nameOf(other));
    const sentences = [
      t("keys.assigned", { key: keyLabel(key), action: this.#nameOf(action) }),
      losers.length > 0 && t("keys.taken-from", { actions: formatList(losers) }),
      isTypingKey(key) && t("keys.not-while-typing"),
    ];
    this.#report(action, sentences.filter(Boolean).join(" "));
    document.activeElement.dataset.justAssigned = event.code;
  }

  /** Shows the keys as they are now with a message, and keeps the focus in the action's row. */
  #report(action, message, isWaiting = false) {
    this.#waiting = isWaiting ? action : null;
    this.status.textContent = message;
    this.render();
    this.element.querySelector(`[data-adds="${action}"]`)?.focus();
  }

  #nameOf(action) {
    const name = this.#actions.find((each) => each.action === action)?.name;
    if (name) return name;
    if (hasMessage(`keys.action.${action}`)) return t(`keys.action.${action}`);
    const [, kind, number] = /^(tag|snippet)-(\d)$/.exec(action) ?? [];
    return kind ? t(`keys.numbered.${kind}`, { number: Number(number) }) : action;
  }
}

/** Lists one group of `FIXED_KEYS`, for a section of the dialog. */
export function fixedKeyList(group) {
  const row = ([keys, message]) =>
    element(
      "li",
      {},
      element("span", {}, t(message)),
      element("span", { class: "assigned-keys" }, keys.map((key) => element("kbd", { dir: "ltr" }, keyLabel(key)))),
    );
  return element("ul", { class: "key-list" }, FIXED_KEYS[group].map(row));
}
