import { byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { bindKey, keyHint } from "../keys/keys.js";
import { closeButton, openDialog } from "../ui/dialog.js";
import { showMarkdown } from "../ui/markdown.js";

/** Runs each handler by the key of its action and by the button whose id is that action. See `keyHint`. */
export function bindCommands(handlers, avoidedKey = "") {
  for (const [action, handler] of Object.entries(handlers)) {
    const button = byId(action);
    button.append(keyHint(action, avoidedKey));
    button.addEventListener("click", () => handler());
    bindKey(action, () => handler(), { when: () => button.checkVisibility(), name: button.firstChild.textContent });
  }
}

/** Leaves the focus on no control, where Tab plays, Enter submits and digits choose. */
export function releaseFocus() {
  document.activeElement?.blur();
}

export function openGuidelines(project) {
  const text = element("div", { class: "markdown", dir: "auto" });
  showMarkdown(text, project.guidelines_html);
  openDialog(t("review.guidelines"), text, closeButton());
}
