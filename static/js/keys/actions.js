// The table of keys. The handlers, the shortcuts dialog and the list in the manual all follow it.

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
  leave: ["Escape"],
  skip: ["Escape"],
  flag: ["Alt+F"],
  undo: [...UNDO_KEYS, "Alt+Z"],
  "redo-span": isMac ? ["Shift+Meta+Z", "Ctrl+Shift+Z"] : ["Ctrl+Shift+Z", "Ctrl+Y"],
  history: ["Alt+ArrowUp"],
  "next-question": ["Alt+N"],
  "previous-question": ["Alt+B"],
  fold: ["Alt+U"],
  comment: ["/"],
  "next-task": ["Alt+PageDown"],
  "previous-task": ["Alt+PageUp"],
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
  "play-word": ["Alt+H"],
  "play-place": ["Alt+Y"],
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

  "mark-all": ["Alt+C"],
  "keep-both": ["Alt+V"],
  "next-uncertain": ["Alt+W"],
  silence: ["Alt+S"],
  ...Object.fromEntries(SLOTS.map((slot) => [`tag-${slot}`, [`Alt+${slot}`]])),
  ...Object.fromEntries(SLOTS.map((slot) => [`snippet-${slot}`, [`Alt+Shift+${slot}`]])),

  guidelines: ["Alt+G"],
  shortcuts: ["?", "F1", "Ctrl+/"],
};

/** For this many milliseconds after a key has brought up the next task, the same key does not answer that task. */
export const REPEAT_MS = 200;
/** An Esc that follows another within this many milliseconds does not skip the task. */
export const SECOND_ESCAPE_MS = 500;

/** How far each key scrolls the task, as a share of its visible height. */
export const SCROLLING_KEYS = {
  Space: 0.85, "Shift+Space": -0.85, ArrowUp: -0.1, ArrowDown: 0.1, PageUp: -0.85, PageDown: 0.85,
};

/** Each takes the proposal at its position in the current dispute. */
export const PROPOSAL_KEYS = [..."ABCDEFGHI"];

/** @type {Record<string, number>} in a focused list, such as a ranking or a search's results, they go to the next row */
export const ROW_STEPS = { ArrowUp: -1, ArrowDown: 1 };
/** @type {Record<string, number>} they move an option of a ranking */
export const ROW_MOVES = { "Shift+ArrowUp": -1, "Shift+ArrowDown": 1 };
export const TIE_KEY = "=";
/** Ends what a field is for: it takes the row that a search points at, or leads to the next question. */
export const MOVE_ON_KEY = "Enter";
/** In the empty search of a tree, it goes up one level. */
export const PARENT_KEY = "Backspace";

const sideways = (modifiers) => [`${modifiers}ArrowLeft`, `${modifiers}ArrowRight`];

/** The keys that cannot be changed, by the input that has them. A row has keys and the message that explains them. */
export const FIXED_KEYS = {
  task: [
    [["1–9"], "keys.fixed.digits"],
    [["0"], "keys.fixed.none"],
    [["Space", "ArrowUp", "ArrowDown"], "keys.fixed.scroll"],
  ],
  form: [[[MOVE_ON_KEY], "keys.fixed.move-on"]],
  review: [[["A–I"], "keys.fixed.proposal"]],
  spans: [
    [sideways(""), "answers.spans.keys.move"],
    [sideways("Ctrl+"), "answers.spans.keys.inside"],
    [sideways("Shift+"), "answers.spans.keys.extend"],
    [sideways("Ctrl+Shift+"), "answers.spans.keys.start-word"],
    [sideways("Alt+"), "answers.spans.keys.start"],
    [sideways("Alt+Shift+"), "answers.spans.keys.end"],
    [["Alt"], "answers.spans.keys.exact"],
    [["Delete"], "answers.spans.keys.remove"],
  ],
  relations: [
    [sideways(""), "answers.relations.keys.move"],
    [["1–9"], "answers.relations.keys.pick"],
    [["Delete"], "answers.relations.keys.remove"],
  ],
  ranking: [
    [["1", "2", "3"], "answers.ranking.keys.digits"],
    [Object.keys(ROW_STEPS), "answers.ranking.keys.visit"],
    [Object.keys(ROW_MOVES), "answers.ranking.keys.move"],
    [[TIE_KEY], "answers.ranking.keys.tie"],
  ],
  transcript: [
    [["Shift+Enter"], "answers.keys.new-line"],
    [Object.keys(ROW_STEPS).reverse(), "answers.keys.suggestion"],
  ],
};
