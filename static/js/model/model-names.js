// A judge's verdicts are stored under its name, and those of its later versions under "NAME#2", "NAME#3" and so on.

import { t } from "../i18n/messages.js";

const VERSION = /#(\d+)$/;

/** @param {string} name */
export function withoutVersion(name) {
  return name.replace(VERSION, "");
}

/** @param {string} name */
export function isLaterVersion(name) {
  return VERSION.test(name);
}

/** @type {(name: string) => string} such as "grader, version 2" */
export function modelTitle(name) {
  const number = name.match(VERSION)?.[1];
  return number ? t("judge.version.of", { judge: withoutVersion(name), number }) : name;
}
