// A project's general settings, and the actions that copy, archive and delete it.

import { transcriptionAidsForm } from "./answers/transcription-aids-form.js";
import { byId, element, unfold } from "./dom.js";
import { setTitle } from "./frame/header.js";
import { openProjectPage } from "./frame/project-page.js";
import { t } from "./i18n/messages.js";
import { lifecycleSections } from "./settings/lifecycle.js";
import { SettingsForm } from "./settings/settings-form.js";

await openProjectPage("settings", async (page) => {
  // Only texts rule out audio features, and only recordings have speakers.
  const { features, columns } = await page.api.get(`${page.path}/export-options`);
  const hasOnlyTexts = features.length === 0 && !columns.some(({ name }) => name === "speaker");
  const form = new SettingsForm(page, hasOnlyTexts, (project) => showProject(Object.assign(page.project, project)));
  await form.load();
  byId("lifecycle").append(
    transcriptionAidsForm(page.api, page.project),
    ...lifecycleSections(page, () => form.confirmDiscard()),
  );
});
// A link may name the input that it leads to.
unfold(document.getElementsByName(location.hash.slice(1))[0])?.focus();

function showProject(project) {
  byId("headline").replaceChildren(t("nav.settings"), element("span", {}, element("bdi", {}, project.name)));
  byId("project-name").replaceChildren(element("bdi", {}, project.name));
  setTitle(t("page.settings"), project.name);
}
