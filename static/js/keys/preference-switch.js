import { element } from "../dom.js";
import { labeledBox } from "../ui/field.js";
import { preference, setPreference } from "./preferences.js";

/** A checkbox for a preference that is on by default. */
export function preferenceSwitch(name, text) {
  const on = { change: ({ target }) => setPreference(name, target.checked) };
  return labeledBox({ checked: preference(name, true), on }, element("span", {}, text));
}
