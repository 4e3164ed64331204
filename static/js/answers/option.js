import { element, stack, uniqueID } from "../dom.js";

const COLORS = 8;

/** The badge with the digits that choose something, or null if it has none. */
export function digitBadge(code) {
  return code ? element("kbd", { "aria-hidden": "true", dir: "ltr" }, code) : null;
}

/** The digit that chooses a row. */
export function digitHint(index) {
  return index < 9 && digitBadge(index + 1);
}

/**
 * A radio button or checkbox in a row that can be clicked. `fullText` names it where `text` is only its end.
 *
 * @param {{type: string, name?: string, value: string, text: string, fullText?: string, code?: string | null,
 *   description?: string}} item
 */
export function option({ type, name, value, text, fullText = text, code = null, description }) {
  const { content, attributes } = labelText({ text, fullText, description });
  return element(
    "label",
    { class: "label-choice" },
    element("input", { type, name, value, ...attributes }),
    content,
    digitBadge(code),
  );
}

/**
 * A radio button in a joined strip of the class `segments`.
 *
 * @param {{name: string, value: string, text: string, code?: string | null, description?: string}} item
 */
export function segment({ name, value, text, code = null, description }) {
  const radio = element("input", { type: "radio", name, value, "aria-description": description });
  return element("label", { class: "segment" }, radio, labelText({ text }).content, digitBadge(code));
}

/** The number of a `color-N` class. A label that is no longer offered has the index -1, and gets the last colour. */
export function colorAt(index) {
  return (index + COLORS) % COLORS;
}

/** A label's text above its description, and the attributes that tell its control about both. */
export function labelText({ text, fullText = text, description }) {
  const id = description ? uniqueID("label-description") : null;
  const below = id && element("span", { class: "label-description", id }, element("bdi", {}, description));
  return {
    content: element("span", {}, element("bdi", {}, text), below),
    attributes: { "aria-label": id || fullText !== text ? fullText : null, "aria-describedby": id },
  };
}

/** The project's own question, or else the default one. */
export function questionText(project, defaultText) {
  return project.question ? element("bdi", { class: "own-question" }, project.question) : defaultText;
}

/** The question with the controls that answer it. */
export function question(project, defaultText, ...controls) {
  const text = questionText(project, defaultText);
  const body = stack(controls);
  return element("fieldset", { class: "question" }, element("legend", {}, text), body);
}
