// A project's general settings, and the actions that copy, archive and delete it.

import { transcriptionAidsForm } from "./answers/transcription-aids-form.js";
import { byId, element } from "./dom.js";
import { setTitle } from "./frame/header.js";
import { openProjectPage } from "./frame/project-page.js";
import { t } from "./i18n/messages.js";
import { lifecycleSections } from "./settings/lifecycle.js";
import { SettingsForm } from "./settings/settings-form.js";

await openProjectPage("settings", async (page) => {
  const form = new SettingsForm(page, (project) => showProject(Object.assign(page.project, project)));
  await form.load();
  byId("lifecycle").append(
    transcriptionAidsForm(page.api, page.project),
    ...lifecycleSections(page, () => form.confirmDiscard()),
  );
});

function showProject(project) {
  byId("headline").replaceChildren(t("nav.settings"), element("span", {}, element("bdi", {}, project.name)));
  byId("project-name").replaceChildren(element("bdi", {}, project.name));
  setTitle(t("page.settings"), project.name);
}
