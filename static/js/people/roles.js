/** Descriptions of the project roles. */
const ROLES = {
  viewer: "sees results",
  annotator: "answers tasks",
  reviewer: "answers, sees results, settles contested tasks",
  manager: "runs the project",
  owner: "runs the project and appoints managers",
};

/** For example `Viewer: sees results`; only the name for an unknown role. */
export function describeRole(role) {
  const name = roleName(role);
  return ROLES[role] ? `${name}: ${ROLES[role]}` : name;
}

export function roleName(role) {
  return role.charAt(0).toUpperCase() + role.slice(1);
}
