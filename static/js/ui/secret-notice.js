import { element } from "../dom.js";
import { copyButton } from "./copy-button.js";

/** Shows a secret that the server reveals only once, with a copy button. */
export function secretNotice(message, secret, rendering = null) {
  const shown = rendering ?? element("p", {}, element("code", { class: "secret unbroken", dir: "ltr", tabindex: 0 }, secret));
  const content = element("div", { class: "stack tight" }, element("p", {}, message), shown);
  return element("div", { class: "notice good" }, content, copyButton(secret));
}
