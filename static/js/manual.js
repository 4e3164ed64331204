// Shows a page of the manual that came with this server. `static/manual` holds its Markdown files.

import { byId, element } from "./dom.js";
import { setTitle } from "./frame/header.js";
import { Session } from "./frame/session.js";
import { t } from "./i18n/messages.js";
import { staticURL } from "./static-url.js";
import { showMarkdown } from "./ui/markdown.js";

const folder = staticURL("manual/").href;
const { api, notice } = await Session.open();
const requested = new URLSearchParams(location.search).get("page")?.match(/^[\w/-]+$/);
const file = `${folder}${requested ?? "reference/labeling/index"}.md`;
await notice.attempt(async () => {
  const text = (await (await api.file(file)).text()).replace(/<\/?kbd>/g, "`").replace(/<!--.*?-->/gs, "");
  showMarkdown(byId("text"), (await api.post("/markdown", { texts: [text] })).html[0], adapt);
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
});
setTitle(t("frame.manual"));

/** @param {HTMLElement} body rendered as for a task, with its line breaks kept and its headings two levels down */
function adapt(body) {
  for (const lineBreak of body.querySelectorAll("br")) lineBreak.remove();
  for (const heading of body.querySelectorAll("h3, h4, h5, h6")) {
    const id = heading.textContent?.toLowerCase().replace(/[^\w -]/g, "").replaceAll(" ", "-");
    heading.replaceWith(element(`h${Number(heading.tagName[1]) - 2}`, { id }, ...heading.childNodes));
  }
  for (const wide of body.querySelectorAll("pre, table")) wide.setAttribute("tabindex", "0");
  for (const image of body.querySelectorAll("img")) image.src = new URL(image.getAttribute("src") ?? "", file).href;
  for (const link of body.querySelectorAll("a")) {
    const { href, origin, hash } = new URL(link.getAttribute("href") ?? "", file);
    if (origin !== location.origin) continue;
    // The repository's other files are not installed.
    if (!href.startsWith(folder)) link.replaceWith(...link.childNodes);
    const page = href.slice(folder.length).match(/^(.+)\.md(#|$)/)?.[1];
    Object.assign(link, { href: page ? `?page=${page}${hash}` : href, target: "" });
  }
}
