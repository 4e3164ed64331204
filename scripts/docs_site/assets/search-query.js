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
  // Almost any question can have these words, so they count less.
  const GENERAL_WORD = /^(data|datasets?|examples?|files?|find|detect|quorum|rows?|samples?)$/;

  /** @param {string} query */
  const keywords = (query) => {
    // Quotes and operators ask for exact words.
    if (/["*^~]|(^|\s)[+-]\w/.test(query)) return query;
    const words = query.toLowerCase().replace(/['’]s\b/g, "").match(/[\p{L}\p{M}\p{N}_]+/gu) ?? [];
    const telling = words.filter((word) => !STOP_WORDS.has(word));
    if (telling.length === 0) return query;
    // A word with a weight is stemmed instead. The last one may be unfinished, so it also counts a little as a prefix.
    const weighted = telling.map((word) => `${word}^${GENERAL_WORD.test(word) ? 10 : 40}`);
    return [...weighted, telling.at(-1)].join(" ");
  };

  window.Worker = class extends Worker {
    postMessage(message) {
      super.postMessage(message.type === QUERY_MESSAGE ? { ...message, data: keywords(message.data) } : message);
    }
  };
}
