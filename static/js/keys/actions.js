const SLOTS = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const isMac = navigator.platform.startsWith("Mac");
/** The keys with which text fields undo typing. */
export const UNDO_KEYS = isMac ? ["Meta+Z", "Ctrl+Z"] : ["Ctrl+Z"];

/**
 * Every action that a key can run, with its default keys, in the order of the shortcuts dialog. `key-names.js` defines
 * how keys are written. An action's name is the message `keys.action.ACTION`. Hints show the first key.
 */
export const ACTIONS = {
  submit: ["Enter", "Ctrl+Enter"],
  skip: ["Escape"],
  flag: ["Alt+F"],
  undo: [...UNDO_KEYS, "Alt+Z"],
  history: ["Alt+ArrowUp"],
  "next-question": ["Alt+N"],
  "previous-question": ["Alt+B"],
  comment: ["C"],
  "next-task": ["Alt+PageDown"],
  "previous-task": ["Alt+PageUp"],
  edit: ["E"],
  discard: ["Alt+X"],
  "ask-more": ["Alt+M"],

  play: ["Tab", "Ctrl+Space", "Space", "MediaPlayPause"],
  "play-while-held": [],
  back: ["Alt+J", "Ctrl+ArrowLeft"],
  forward: ["Alt+K", "Ctrl+ArrowRight"],
  slower: ["Ctrl+ArrowDown"],
  faster: ["Ctrl+ArrowUp"],
  loop: ["Alt+L"],
  context: ["Alt+A"],
  "zoom-in": ["Alt+I"],
  "zoom-out": ["Alt+O"],
  spectrogram: ["Alt+P"],

  "segment-next-speech": ["N", "Alt+Shift+N"],
  "segment-all-speech": ["M", "Alt+Shift+M"],
  "segment-begin": ["I", "Alt+Shift+I"],
  "segment-finish": ["O", "Alt+Shift+O"],
  "segment-split": ["X", "Alt+T"],
  "segment-join": ["J", "Alt+Shift+J"],
  "segment-delete": ["Delete", "Backspace"],
  "segment-play": ["P", "Alt+Shift+P"],
  "segment-loop": ["L", "Alt+R"],
  "segment-previous": ["ArrowUp"],
  "segment-next": ["ArrowDown"],
  "segment-edge-back": ["ArrowLeft"],
  "segment-edge-on": ["ArrowRight"],
  "segment-step-back": ["Shift+ArrowLeft"],
  "segment-step-on": ["Shift+ArrowRight"],
  "segment-set-start": ["Shift+I", "Alt+Shift+Q"],
  "segment-set-end": ["Shift+O", "Alt+Shift+W"],
  "segment-start-earlier": ["A", "Alt+Shift+A"],
  "segment-start-later": ["S", "Alt+Shift+S"],
  "segment-end-earlier": ["D", "Alt+Shift+D"],
  "segment-end-later": ["F", "Alt+Shift+F"],
  "segment-lane-up": ["Shift+ArrowUp"],
  "segment-lane-down": ["Shift+ArrowDown"],
  "segment-rename": ["R", "Alt+Shift+R"],
  "segment-snap": ["G", "Alt+Shift+G"],
  "segment-zoom-in": ["Plus", "="],
  "segment-zoom-out": ["-"],
  "segment-take": ["V", "Alt+Shift+V"],
  "segment-difference": ["C", "Alt+Shift+C"],

  "mark-all": ["Alt+C"],
  "undo-span": UNDO_KEYS,
  "redo-span": isMac ? ["Shift+Meta+Z", "Ctrl+Shift+Z"] : ["Ctrl+Shift+Z", "Ctrl+Y"],
  "next-uncertain": ["Alt+W"],
  silence: ["Alt+S"],
  ...Object.fromEntries(SLOTS.map((slot) => [`tag-${slot}`, [`Alt+${slot}`]])),
  ...Object.fromEntries(SLOTS.map((slot) => [`snippet-${slot}`, [`Alt+Shift+${slot}`]])),

  guidelines: ["Alt+G"],
  shortcuts: ["?", "F1", "Ctrl+/"],
};
