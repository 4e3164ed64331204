// One value of a field on the page. Whatever users wrote stays text, and loads nothing.

import { actionButton, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { showMarkdown } from "../ui/markdown.js";
import { showCode } from "./code.js";
import { showFormulas } from "./formulas.js";

/**
 * @param {HTMLElement} container
 * @param {string} text
 * @param {string} [html] the text as the server has rendered it
 */
export function showText(container, text, html) {
  container.classList.toggle("markdown", Boolean(html));
  container.classList.toggle("prose", !html);
  if (!html) return container.replaceChildren(text);
  showMarkdown(container, html, fitIntoTask);
  showFormulas(container, text);
  showCode(container);
}

/** @param {HTMLElement} body */
function fitIntoTask(body) {
  for (const image of body.querySelectorAll("img")) image.replaceWith(`![${image.alt}](${image.getAttribute("src")})`);
  // These are no part of the page's outline.
  for (const heading of body.querySelectorAll("h3, h4, h5, h6")) heading.setAttribute("role", "none");
  for (const scrolling of body.querySelectorAll("table")) scrolling.setAttribute("tabindex", "0");
}

/**
 * A recording or a picture.
 *
 * @param {boolean} isAudio
 * @param {string} name
 * @param {() => Promise<string>} load resolves to a local URL
 */
export function fileView(isAudio, name, load) {
  const container = element("div");
  const fail = (/** @type {string} */ reason) => {
    const again = actionButton("button small", t("common.try-again"), show);
    container.replaceChildren(element("p", { class: "notice bad" }, t("fields.not-loaded", { reason }), again));
  };
  function show() {
    const media = isAudio
      ? element("audio", { controls: true, "aria-label": name, on: { play: pauseOthers } })
      : element("img", { alt: t("fields.picture", { name }) });
    media.addEventListener("error", () => fail(t("fields.unreadable")));
    container.replaceChildren(media);
    load().then((url) => (media.src = url), (error) => fail(error.message));
  }
  show();
  return container;
}

/** @param {Event} event */
function pauseOthers({ target }) {
  for (const audio of document.querySelectorAll("audio")) if (audio !== target) audio.pause();
}
