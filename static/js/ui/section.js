import { byId, element, renderIfChanged } from "../dom.js";

/** Fills a section of the page with `render(value)`, or hides it if the value is null. */
export function showSection(id, value, render) {
  const section = byId(id);
  section.hidden = value === null;
  if (value === null) return;
  // A live update must not fold up or scroll back the table that somebody is reading.
  const isOpen = section.querySelector("details")?.open;
  const { scrollLeft, scrollTop } = section.querySelector(".table-frame") ?? {};
  renderIfChanged(section, value, render);
  if (isOpen) section.querySelector("details").open = true;
  if (scrollLeft || scrollTop) section.querySelector(".table-frame").scrollTo(scrollLeft, scrollTop);
}

/** A section's heading, with a link or a button at the end of its line. */
export function sectionHeading(id, text, action = null) {
  return element("div", { class: "row heading" }, element("h2", { id: `${id}-title` }, text), action);
}

/** An item of a list of `lines`: what it is about, a remark below that, and what can be done about it. */
export function line(title, remark, ...actions) {
  const text = element("div", {}, element("h3", {}, title), element("p", { class: "note muted" }, remark));
  return element("li", {}, text, actions);
}
