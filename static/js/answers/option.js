import { element } from "../dom.js";

/** The badge with the digits that choose something, or null if it has none. */
export function digitBadge(code) {
  return code ? element("kbd", { "aria-hidden": "true", dir: "ltr" }, code) : null;
}

/** A radio button or checkbox in a row that can be clicked. `fullText` names it where `text` is only its end. */
export function option({ type, name, value, text, fullText = text, code = null }) {
  return element(
    "label",
    { class: "label-choice" },
    element("input", { type, name, value, "aria-label": fullText === text ? null : fullText }),
    element("span", {}, element("bdi", {}, text)),
    digitBadge(code),
  );
}

/** A question with the controls that answer it. */
export function question(text, ...controls) {
  const body = element("div", { class: "stack" }, controls);
  return element("fieldset", { class: "question" }, element("legend", {}, text), body);
}
