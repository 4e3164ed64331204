// A project's general settings and labels, and the actions that copy, archive and delete it.

import { transcriptionAidsForm } from "./answers/transcription-aids-form.js";
import { byId, element, scrollToAnchor, unfold } from "./dom.js";
import { setTitle } from "./frame/header.js";
import { openProjectPage } from "./frame/project-page.js";
import { t } from "./i18n/messages.js";
import { LabelsSection } from "./labels/labels-section.js";
import { lifecycleSections } from "./settings/lifecycle.js";
import { SettingsForm } from "./settings/settings-form.js";

await openProjectPage("settings", async (page) => {
  // Only texts rule out audio features, and only recordings have speakers.
  const { features, columns } = await page.api.get(`${page.path}/export-options`);
  const hasOnlyTexts = features.length === 0 && !columns.some(({ name }) => name === "speaker");
  const labels = new LabelsSection(page, () => form.takeLabels());
  const form = new SettingsForm(page, hasOnlyTexts, {
    onLoad: (project) => showProject(Object.assign(page.project, project)),
    onSave: () => labels.update(),
    onEditLabels: (question) => labels.open(question),
  });
  await form.load();
  byId("lifecycle").append(
    transcriptionAidsForm(page.api, page.project),
    ...lifecycleSections(page, () => form.confirmDiscard()),
  );
  scrollToAnchor();
});
// A link may name the input that it leads to.
unfold(byId("settings-form").querySelector(`[name="${CSS.escape(location.hash.slice(1))}"]`))?.focus();

function showProject(project) {
  byId("headline").replaceChildren(t("nav.settings"), element("span", {}, element("bdi", {}, project.name)));
  byId("project-name").replaceChildren(element("bdi", {}, project.name));
  setTitle(t("page.settings"), project.name);
}
