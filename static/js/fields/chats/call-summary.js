// What the line of a tool call says about its arguments and its result.

import { formatBytes } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { excerpt } from "../../ui/said.js";
import { isContainer, jsonSource, membersOf, unquoted } from "./json-source.js";

/** No line has room for more. */
const MAX_ARGUMENTS = 12;
const MAX_ARGUMENT_LENGTH = 120;
/** A result of up to this many characters is its own summary. */
const MAX_QUOTED_LENGTH = 20;
const ERROR_TEXT = /^(?:(?:[\w.]*(?:error|exception))(?: ([45]\d\d)\b|:|$)|traceback \(most recent call last\))/i;
const EMPTY_VALUES = ["null", "false", "0", '""', "[]", "{}"];
const STATUS_KEYS = ["status", "status_code", "statusCode", "code"];

/**
 * Returns the names and values of a call's first arguments. Anything but a JSON object is one value without a name.
 *
 * @param {string} input
 * @returns {{name: string, value: string}[]}
 */
export function argumentSummary(input) {
  const source = jsonSource(input);
  if (source?.[0] !== "{") return [{ name: "", value: excerpt(input, MAX_ARGUMENT_LENGTH) }];
  return membersOf(source).slice(0, MAX_ARGUMENTS).map(({ key, source: value }) => {
    const items = value[0] === "[" ? membersOf(value).map((item) => unquoted(item.source)) : [];
    return { name: unquoted(key ?? ""), value: excerpt(items.join(", ") || unquoted(value), MAX_ARGUMENT_LENGTH) };
  });
}

/**
 * Describes a result in a few words. It counts as an error only if it calls itself one.
 *
 * @param {string} result
 * @returns {{text: string, isError: boolean}}
 */
export function resultSummary(result) {
  const source = jsonSource(result);
  const text = source === null ? result.trim() : unquoted(source);
  const members = source !== null && isContainer(source) ? membersOf(source) : null;
  const status = members ? errorInFields(members) : errorInText(text);
  if (status !== null) return { text: status ? t("chat.error-status", { status }) : t("chat.error"), isError: true };
  if (members) return { text: t(text[0] === "[" ? "chat.items" : "chat.fields", { count: members.length }), isError: false };
  return { text: text.length > MAX_QUOTED_LENGTH ? sizeOf(result) : text || t("chat.empty"), isError: false };
}

/** @param {string} text */
export function sizeOf(text) {
  return formatBytes(new TextEncoder().encode(text).length);
}

/** @type {(text: string) => string | null} the error's HTTP status, "" if it has none, or null without an error */
function errorInText(text) {
  const match = text.slice(0, MAX_ARGUMENT_LENGTH).match(ERROR_TEXT);
  return match && (match[1] ?? "");
}

/** @type {(members: import("./json-source.js").Member[]) => string | null} like `errorInText` */
function errorInFields(members) {
  const valuesOf = (/** @type {string[]} */ names, fields = members) =>
    fields.filter(({ key }) => names.includes(key?.slice(1, -1) ?? "")).map(({ source }) => source);
  const errors = valuesOf(["error", "is_error", "isError"]).filter((value) => !EMPTY_VALUES.includes(value));
  // A number under "error" may be a measurement.
  const isError = errors.some((value) => !/^[-\d]/.test(value)) || valuesOf(["status"]).includes('"error"');
  if (!isError) return null;
  const details = errors.filter(isContainer).flatMap(membersOf);
  return valuesOf(STATUS_KEYS, [...members, ...details]).find((value) => /^[45]\d\d$/.test(value)) ?? "";
}
