// The sections that copy, archive and delete a project.

import { actionButton, element, flexRow, tightStack } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { checkbox, field, section } from "./controls.js";

/**
 * @param {ProjectPage} page its `project` must be kept up to date
 * @param {() => Promise<boolean>} mayLeave asks about unsaved changes, since each action leaves the page
 */
export function lifecycleSections(page, mayLeave) {
  const row = (text, action, className = "button") => {
    const click = async () => {
      if ((await mayLeave()) && !(await page.notice.attempt(() => action(page)))) scrollTo(0, 0);
    };
    return flexRow(actionButton(className, text, click));
  };
  const onlyFor = (text) => element("p", { class: "muted" }, text);
  return [
    section(
      t("lifecycle.copy"),
      t("lifecycle.copy-text"),
      page.session.isAdmin ? row(t("lifecycle.copy-button"), copyProject) : onlyFor(t("lifecycle.copy-admins")),
    ),
    section(
      t("lifecycle.archive"),
      t("lifecycle.archive-text"),
      row(page.project.archived_at ? t("lifecycle.unarchive") : t("lifecycle.archive-button"), toggleArchived),
    ),
    section(
      t("lifecycle.delete"),
      t("lifecycle.delete-text"),
      page.project.role === "owner"
        ? row(t("lifecycle.delete-button"), deleteProject, "button danger")
        : onlyFor(t("lifecycle.delete-owners")),
    ),
  ];
}

async function copyProject({ api, path, project }) {
  const value = t("lifecycle.copy-name", { name: project.name }).replaceAll(/[\u2068\u2069]/g, "");
  const copy = await openFormDialog({
    title: t("lifecycle.copy-title", { name: project.name }),
    content: [
      field("name", t("lifecycle.name-of-copy"), { value, maxlength: 100, dir: "auto", required: true }),
      tightStack(
        checkbox("members", t("lifecycle.copy-members")),
        checkbox("data", t("lifecycle.copy-data")),
      ),
      element("p", { class: "hint" }, t("lifecycle.copy-hint")),
    ],
    action: t("lifecycle.copy-button"),
    submit: ({ elements: { name, members, data } }) =>
      api.post(`${path}/copies`, { name: name.value, members: members.checked, data: data.checked }),
  });
  if (copy) location.assign(pageURL(copy, "sources"));
}

async function toggleArchived({ api, path, project }) {
  await api.put(`${path}/archival`, { archived: !project.archived_at });
  // The notice at the top of the page says what happened, and offers the way back.
  history.scrollRestoration = "manual";
  location.reload();
}

async function deleteProject({ api, path, project }) {
  const texts = [t("lifecycle.delete-title", { name: project.name }), t("lifecycle.delete-text"), t("lifecycle.delete-button")];
  const deleted = await confirmByName(...texts, (name) => api.post(`${path}/deletion`, { name }));
  if (deleted) location.assign(`/?deleted=${deleted.id}`);
}

/** Asks for the project's name before a destructive action, and passes it to `send`. */
export function confirmByName(title, text, action, send) {
  const content = [element("p", {}, text), field("name", t("lifecycle.confirm-name"), { dir: "auto", required: true })];
  return openFormDialog({ title, content, action, isDestructive: true, submit: ({ elements }) => send(elements.name.value) });
}
