import { element } from "../dom.js";
import { t } from "../i18n/messages.js";

/** @param {string} role in a project, or on the server */
export function roleName(role) {
  return t(`role.${role}`);
}

/** Options such as `Viewer: sees results`, with the annotator as the default. */
export function roleOptions(roles) {
  return roles.map((role) =>
    element("option", { value: role, selected: role === "annotator" }, t(`role-choice.${role}`)),
  );
}
