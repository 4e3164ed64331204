// The parts that the header of every page is made of.

import { API } from "../api.js";
import { actionButton, byId, element, svgElement } from "../dom.js";
import { LANGUAGES, language, switchLanguage } from "../i18n/language.js";
import { t } from "../i18n/messages.js";
import { menu } from "../ui/menu.js";
import { openTerms } from "../ui/term.js";

/** Fills the page's `#header` with a skip link, the logo and the given parts. */
export function showHeader(...parts) {
  const skipLink = element("a", { class: "skip-link visually-hidden", href: "#main" }, t("frame.skip"));
  byId("header").replaceChildren(skipLink, brand(), ...parts.filter(Boolean));
}

/** Starts a page that needs no login, and returns its client for the API. */
export function openPublicPage(title) {
  setTitle(title);
  showHeader(languagePicker());
  return new API();
}

/** Sets the tab's title, most specific part first. */
export function setTitle(...parts) {
  document.title = [...parts, "Quorum"].join(" · ");
}

/**
 * The menus for help and for the user's account.
 *
 * @param {{topic?: string, onShortcuts?: () => void, moreEntries?: () => HTMLElement[]}} [page] `topic` is its page in
 *   the manual, and `moreEntries` come first in the help menu
 */
export function accountLinks(session, { topic, onShortcuts, moreEntries } = {}) {
  const { name } = session.user;
  const manual = (page, text) => element("a", { href: `/manual?page=${page}`, target: "_blank" }, text);
  const help = menu({ class: "button quiet small", id: "help" }, t("frame.help"), () => [
    moreEntries?.(),
    topic && manual(topic, t("frame.about-page")),
    manual("reference/labeling/index", t("frame.manual")),
    actionButton(null, t("terms.title"), openTerms),
    onShortcuts && actionButton(null, t("desk.shortcuts"), onShortcuts),
  ]);
  const face = { class: "face", id: "account-menu", "aria-label": name, dataset: { initial: Array.from(name)[0] } };
  const account = menu(face, null, () => [
    element("a", { href: "/account", dir: "auto" }, session.isAdmin ? t("frame.admin", { name }) : name),
    actionButton(null, t("frame.log-out"), () => session.logOut()),
  ]);
  return element("div", { class: "account" }, help, account);
}

export function languagePicker() {
  return element(
    "select",
    { class: "pick", "aria-label": t("frame.language"), on: { change: ({ target }) => switchLanguage(target.value) } },
    Object.entries(LANGUAGES).map(([tag, name]) =>
      element("option", { value: tag, lang: tag, selected: tag === language }, name),
    ),
  );
}

/** The logo shows a quorum: four of seven votes agree. */
function brand() {
  const circles = (name, list) =>
    svgElement("g", { class: name }, list.map(([cx, cy, r]) => svgElement("circle", { cx, cy, r })));
  const logo = svgElement(
    "svg",
    { viewBox: "0 0 32 32", "aria-hidden": "true" },
    svgElement("rect", { width: 32, height: 32, rx: 7 }),
    circles("cut", [[16, 16, 3.4], [16, 6.6, 3.1], [24.1, 11.3, 3.1], [24.1, 20.7, 3.1]]),
    circles("ring", [[16, 25.4, 2.4], [7.9, 20.7, 2.4], [7.9, 11.3, 2.4]]),
  );
  return element("a", { class: "brand", href: "/" }, logo, element("span", { class: "wordmark" }, "Quorum"));
}
