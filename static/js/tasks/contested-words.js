import { needsSpace } from "../answers/word-breaks.js";
import { element } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";

/**
 * The words of a partly settled transcript, with the candidates and their votes for each contested word.
 *
 * @param {{settled: boolean, candidates: {text: string, votes: number}[]}[]} words
 */
export function contestedWords(words) {
  const shown = words.filter(({ settled, candidates }) => !settled || candidates[0].text !== "");
  const texts = shown.map(({ candidates }) => candidates.find(({ text }) => text !== "")?.text ?? "");
  return shown.flatMap((word, index) => [needsSpace(texts[index - 1] ?? "", texts[index]) ? " " : "", slot(word)]);
}

function slot({ settled, candidates }) {
  if (settled) return candidates[0].text;
  return element(
    "mark",
    { class: "contested-word" },
    candidates.map(({ text, votes }) =>
      element(
        "span",
        { class: "candidate" },
        text === "" ? element("em", {}, t("tasks.panel.no-word")) : text,
        element("sup", { role: "img", "aria-label": t("tasks.answer-count", { count: votes }) }, formatCount(votes)),
      ),
    ),
  );
}
