// A key is written as its modifiers in the order Ctrl, Alt, Shift, Meta, and then its name: `Ctrl+Shift+Z`, `F13`, `?`.

import { hasMessage, t } from "../i18n/messages.js";

const MODIFIER_KEYS = new Set(["Control", "Alt", "AltGraph", "Shift", "Meta", "CapsLock", "NumLock", "Fn"]);
const SYMBOLS = { ArrowLeft: "←", ArrowRight: "→", ArrowUp: "↑", ArrowDown: "↓", Plus: "+", Meta: "⌘" };
/** Zero in Arabic-Indic, Persian, Devanagari, Bengali, Thai and full-width digits. */
const ZEROS = [0x30, 0x660, 0x6f0, 0x966, 0x9e6, 0xe50, 0xff10];

/** Whether an input method is handling the key. Safari ends the composition first, and reports only the key code. */
export function isComposing(event) {
  return event.isComposing || event.keyCode === 229;
}

/** The key of a keyboard event, or null if it is only a modifier or is not meant as a shortcut. */
export function keyOf(event) {
  // Browsers that fill in a form send events without a key.
  if (!event.key || MODIFIER_KEYS.has(event.key) || event.getModifierState("AltGraph")) return null;
  // On a German Mac, Option+5 and Option+6 type the brackets of a tag.
  if (event.altKey && /^[[\]]$/.test(event.key) && event.code.startsWith("Digit")) return null;
  const name = nameOf(event);
  if (!name) return null;
  // Which symbols need Shift depends on the layout, so Shift is not part of their name.
  const isSymbol = name === "Plus" || /^[^A-Z0-9]$/u.test(name);
  const modifiers = { Ctrl: event.ctrlKey, Alt: event.altKey, Shift: event.shiftKey && !isSymbol, Meta: event.metaKey };
  return [...Object.keys(modifiers).filter((modifier) => modifiers[modifier]), name].join("+");
}

/**
 * A Latin letter is named as the layout prints it. Where the layout gives another character, as Arabic layouts and the
 * Option key of a Mac do, the key is named by its position.
 */
function nameOf({ key, code, ctrlKey, altKey, metaKey }) {
  if (/^[a-z]$/i.test(key)) return key.toUpperCase();
  if (key === " ") return "Space";
  if (key === "؟") return "?";
  const position = /^(?:Key|Digit)(.)$/.exec(code)?.[1];
  const isPrinted = /^[!-~]$/.test(key) && !altKey && (key === "/" || !(ctrlKey || metaKey));
  if (position && !isPrinted) return position;
  if (key === "+") return "Plus";
  // Some systems report F13 to F24 under other names, or none.
  return /^F\d+$/.test(code) || key === "Unidentified" || key === "Dead" ? code : key;
}

/** The digit from "0" to "9" that a key stands for in any layout, or null. */
export function digitOf(event) {
  if (!event.key || event.ctrlKey || event.altKey || event.metaKey) return null;
  const point = event.key.length === 1 ? event.key.charCodeAt(0) : -1;
  const zero = ZEROS.find((each) => point >= each && point <= each + 9);
  if (zero !== undefined) return String(point - zero);
  // A French layout has its digits on Shift. Without it, those keys count too, except where "é" is to be typed.
  const isTyped = event.shiftKey || event.target.matches?.("textarea, [type='search']");
  return isTyped ? null : (/^Digit(\d)$/.exec(event.code)?.[1] ?? null);
}

/** Whether a text field needs the key for writing or for moving the caret. */
export function isTypingKey(key) {
  const movesByWord = /^Ctrl\+(Shift\+)?Arrow(Left|Right)$/.test(key);
  return movesByWord || /^(Shift\+)?(.|Plus|Space|Backspace|Delete|Home|End|Arrow\w+)$/u.test(key);
}

/** The key as it is printed on a keyboard, such as "Strg ←" in German. */
export function keyLabel(key) {
  const label = (part) => {
    const message = `keys.name.${part.replace(/(?<=[a-z])[A-Z]/g, "-$&").toLowerCase()}`;
    return SYMBOLS[part] ?? (hasMessage(message) ? t(message) : part);
  };
  return key.split("+").map(label).join(" ");
}
