import { element } from "../dom.js";
import { copyButton } from "./copy-button.js";
import { noticeBox } from "./notice.js";

/** Shows a secret that the server reveals only once, with a copy button. */
export function secretNotice(message, secret, rendering = null) {
  const shown = rendering ?? element("p", {}, element("code", { class: "secret unbroken", dir: "ltr", tabindex: 0 }, secret));
  return noticeBox("good", null, [element("p", {}, message), shown], copyButton(secret));
}
