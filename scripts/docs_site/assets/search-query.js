// Turns a question into keywords on its way to the search worker. The theme searches for each word as a prefix, which
// bypasses its own stop words and stemmer: the "I" of "How do I…" would match every word that starts with an i.
{
  const QUERY_MESSAGE = 2;
  const STOP_WORDS = new Set(
    `a about an and any are as at be by can could do does for from get has have how i if in into is it its me much my need
    of on or our out own set should that the their them there this to up use using want was we what when where whether
    which who why will with without you your`
      .split(/\s+/),
  );
  // Without its ending, "annotate" also finds "annotation". At least four letters remain.
  const ENDING = /(?<=^[a-z]{4,})(ions?|ing|ies|e[ds]?|(?<!s)s)$/;
  // The manual has one word for each thing. These are the starts of others that people use for it.
  const SYNONYMS = Object.entries({
    anomal: "outlier",
    disagree: "adjudication contested",
    fuzzy: "near duplicates",
    honeypot: "gold",
    hotkey: "keyboard shortcuts",
    jupyter: "notebook",
    likert: "rating",
    mislabel: "label errors noise",
    ontolog: "taxonomy",
    rbac: "roles",
    sdk: "python client",
  });

  /** @param {string} word */
  const inManual = (word) => SYNONYMS.find(([start]) => word.startsWith(start))?.[1].split(" ") ?? [word];

  /** @param {string} query */
  const keywords = (query) => {
    // Quotes and operators ask for exact words.
    if (/["*^~]|(^|\s)[+-]\w/.test(query)) return query;
    const words = query.toLowerCase().replace(/['’]s\b/g, "").match(/[\p{L}\p{M}\p{N}_]+/gu) ?? [];
    const telling = words.filter((word) => !STOP_WORDS.has(word)).flatMap(inManual);
    return telling.map((word) => word.replace(ENDING, "")).join(" ") || query;
  };

  window.Worker = class extends Worker {
    postMessage(message) {
      super.postMessage(message.type === QUERY_MESSAGE ? { ...message, data: keywords(message.data) } : message);
    }
  };
}
