import { byId, element, renderIfChanged } from "../dom.js";

/** Fills a section of the page with `render(value)`, or hides it if the value is null. */
export function showSection(id, value, render) {
  const section = byId(id);
  section.hidden = value === null;
  if (value !== null) renderIfChanged(section, value, () => render(value).filter(Boolean));
}

/** A section's heading, with a link or a button at the end of its line. */
export function sectionHeading(id, text, action = null) {
  return element("div", { class: "row heading" }, element("h2", { id: `${id}-title` }, text), action);
}
