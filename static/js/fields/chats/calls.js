// The tool calls of a chat, and which turn holds the result of each.

import { t } from "../../i18n/messages.js";

/**
 * @typedef {object} Call
 * @property {number} turn the index of the turn that makes it
 * @property {string | null} id
 * @property {string} name
 * @property {string} input its arguments as they were written, which need not be JSON
 *
 * @typedef {object} Result
 * @property {number} turn the index of the turn that holds it
 * @property {boolean} isLate whether somebody spoke between the call and the result
 */

/**
 * Returns the calls in order. A question with `calls` has one value for each.
 *
 * @param {any[]} turns
 * @returns {Call[]}
 */
export function callsOf(turns) {
  return turns.flatMap((turn, index) => [turn?.tool_calls ?? []].flat().map((call) => {
    // The preview of a form shows rows that are not imported yet, whose calls may lack OpenAI's wrapper.
    const { name = "", arguments: input = call } = call?.function ?? call ?? {};
    const text = typeof input === "string" ? input : JSON.stringify(input);
    return { turn: index, id: call?.id ?? null, name: String(name), input: text };
  }));
}

/** @type {(index: number, total: number) => string} */
export function callTitle(index, total) {
  return t("chat.call-of", { number: index + 1, total });
}

/**
 * Returns the result of each call, or null for a call without one.
 *
 * A result belongs to the latest unanswered call with its ID, because some agents use an ID again. Where an ID is
 * missing, results answer the calls right before them in order, unless they name another tool.
 *
 * @param {any[]} turns
 * @param {Call[]} calls
 * @returns {(Result | null)[]}
 */
export function resultsOf(turns, calls) {
  /** @type {Map<Call, Result>} */
  const results = new Map();
  /** @type {Map<string | null, Call[]>} the unanswered calls by ID */
  const waiting = new Map();
  /** @type {{turn: number, recent: Call[]}[]} */
  const unmatched = [];
  /** @type {Call[]} the calls that nothing but other calls and results have followed */
  let recent = [];
  let next = 0;
  for (const [turn, { role, content, tool_call_id: id }] of turns.entries()) {
    if (role === "tool") {
      const call = id ? takeLatest(waiting.get(id) ?? []) : undefined;
      if (call) results.set(call, { turn, isLate: call.turn < (recent[0]?.turn ?? turn) });
      else unmatched.push({ turn, recent });
    } else if (content || turns[turn - 1]?.role === "tool") recent = [];
    for (; calls[next]?.turn === turn; next += 1) {
      const call = calls[next];
      recent.push(call);
      if (!waiting.get(call.id)?.push(call)) waiting.set(call.id, [call]);
    }
  }
  for (const { turn, recent: candidates } of unmatched) {
    const { tool_call_id: id, name } = turns[turn];
    const call = candidates.find((each) => !results.has(each) && !(id && each.id) && (!name || name === each.name));
    if (call) results.set(call, { turn, isLate: false });
  }
  return calls.map((call) => results.get(call) ?? null);
}

/** @param {Call[]} calls from which the first call of the latest turn is removed */
function takeLatest(calls) {
  return calls.splice(calls.findIndex(({ turn }) => turn === calls.at(-1)?.turn), 1).at(0);
}
