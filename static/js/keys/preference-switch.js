import { element } from "../dom.js";
import { preference, setPreference } from "./preferences.js";

/** A checkbox for a preference that is on by default. */
export function preferenceSwitch(name, text) {
  const box = element("input", {
    type: "checkbox",
    checked: preference(name, true),
    on: { change: () => setPreference(name, box.checked) },
  });
  return element("label", { class: "check" }, box, element("span", {}, text));
}
