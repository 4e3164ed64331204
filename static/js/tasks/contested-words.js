import { element } from "../dom.js";

/**
 * Renders a partly settled transcript, with the candidates and their votes for each contested word.
 *
 * @param {{settled: boolean, candidates: {text: string, votes: number}[]}[]} words
 */
export function contestedWords(words) {
  return element("p", { class: "label", dir: "auto" }, words.flatMap((word) => [slot(word), " "]));
}

function slot({ settled, candidates }) {
  if (settled) return candidates[0].text;
  return element(
    "span",
    { class: "contested-word", role: "group", "aria-label": "Contested word" },
    candidates.map(({ text, votes }) =>
      element(
        "span",
        { class: "candidate" },
        text === "" ? element("em", {}, "no word") : text,
        element("span", { class: "count", "aria-label": votes === 1 ? "1 vote" : `${votes} votes` }, votes),
      ),
    ),
  );
}
