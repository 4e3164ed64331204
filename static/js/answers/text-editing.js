/** Replaces part of a text field as if it were typed, so that Ctrl+Z undoes it and an `input` event follows. */
export function replaceText(field, text, start = field.selectionStart, end = field.selectionEnd) {
  if (field.readOnly) return;
  field.focus();
  field.setSelectionRange(start, end);
  // `execCommand` is deprecated, but nothing else adds to the browser's undo history.
  if (document.execCommand("insertText", false, text)) return;
  field.setRangeText(text, start, end, "end");
  field.dispatchEvent(new InputEvent("input", { bubbles: true }));
}

/** Inserts text at the caret with a space on both sides, because answers are compared word by word. */
export function insertWords(field, text) {
  const before = /\S$/.test(field.value.slice(0, field.selectionStart)) ? " " : "";
  const after = /^\s/.test(field.value.slice(field.selectionEnd)) ? "" : " ";
  replaceText(field, before + text + after);
}
