// Blocks of code, with numbered lines that wrap. Prism only finds the tokens: the code never becomes HTML.

import { element } from "../dom.js";
import { loadVendored } from "./vendor.js";

/**
 * @typedef {string | {type: string, content: Token | Token[]}} Token
 * @typedef {{text: string, style?: string}} Piece
 */

/** Prism's patterns can take quadratic time, so longer blocks get no colours. */
const MAX_HIGHLIGHTED_LENGTH = 20_000;
const MAX_NUMBERED_LINES = 2000;
const TAB = "    ";

/** @type {Record<string, string[]>} the grammars in `static/vendor/prism`, each with those that it extends */
const GRAMMARS = {
  bash: [], c: ["clike"], clike: [], cpp: ["c"], csharp: ["clike"], css: [], docker: [], go: ["clike"],
  java: ["clike"], javascript: ["clike"], json: [], jsx: ["markup", "javascript"], kotlin: ["clike"], lua: [],
  markup: [], "markup-templating": ["markup"], php: ["markup-templating"], powershell: [], python: [], r: [],
  ruby: ["clike"], rust: [], sql: [], swift: [], toml: [], tsx: ["jsx", "typescript"], typescript: ["javascript"],
  yaml: [],
};
const ALIASES = new Map(Object.entries({
  "c#": "csharp", "c++": "cpp", cs: "csharp", dockerfile: "docker", golang: "go", html: "markup", js: "javascript",
  kt: "kotlin", py: "python", python3: "python", rb: "ruby", rs: "rust", sh: "bash", shell: "bash", svg: "markup",
  ts: "typescript", xml: "markup", yml: "yaml", zsh: "bash",
}));
/** The types of token that get each class. */
const STYLES = Object.entries({
  "code-word": /^(keyword|boolean|tag|selector|atrule|key|property)$/,
  "code-value": /string|^(number|char|regex|attr-value)$/,
  "code-remark": /comment/,
});

/** @param {HTMLElement} container rendered Markdown */
export function showCode(container) {
  for (const code of container.querySelectorAll("pre > code")) {
    const text = code.textContent ?? "";
    if (text.split("\n").length > MAX_NUMBERED_LINES) continue;
    code.replaceChildren(...lines([{ text }]));
    const name = code.className.replace("language-", "").toLowerCase();
    const language = ALIASES.get(name) ?? name;
    if (!Object.keys(GRAMMARS).includes(language) || text.length > MAX_HIGHLIGHTED_LENGTH) continue;
    // Without a connection, the code stays without colours.
    tokenize(text, language).then((tokens) => code.replaceChildren(...lines(pieces(tokens))), () => {});
  }
}

/** @type {(text: string, language: string) => Promise<Token[]>} */
async function tokenize(text, language) {
  const globals = /** @type {any} */ (window);
  globals.Prism ??= { manual: true };
  await loadVendored("prism/core.js");
  await loadGrammar(language);
  return globals.Prism.tokenize(text, globals.Prism.languages[language]);
}

/** @type {(language: string) => Promise<void>} */
async function loadGrammar(language) {
  await Promise.all(GRAMMARS[language].map(loadGrammar));
  await loadVendored(`prism/${language}.js`);
}

/** @type {(token: Token | Token[], style?: string) => Piece[]} */
function pieces(token, style = "") {
  if (typeof token === "string") return [{ text: token, style }];
  if (Array.isArray(token)) return token.flatMap((each) => pieces(each, style));
  return pieces(token.content, STYLES.find(([, types]) => types.test(token.type))?.[0] ?? style);
}

/** @type {(all: Piece[]) => HTMLElement[]} each line keeps its line break, so that the code can be copied */
function lines(all) {
  const result = [];
  let isAtStart = true;
  for (const { text, style } of all) {
    for (const part of text.split(/(?<=\n)/).filter(Boolean)) {
      if (isAtStart) result.push(element("span", { class: "code-line" }));
      result[result.length - 1].append(style ? element("span", { class: style }, part) : part);
      isAtStart = part.endsWith("\n");
    }
  }
  for (const line of result) {
    const [indent] = line.textContent.match(/^[ \t]*/);
    line.style.setProperty("--indent", `${indent.replaceAll("\t", TAB).length}ch`);
  }
  return result;
}
