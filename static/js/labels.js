// A project's labels: how often each is used, and adding, reordering, renaming, merging and retiring them.

import { byId } from "./dom.js";
import { openProjectPage } from "./frame/project-page.js";
import { t } from "./i18n/messages.js";
import { LabelEditor } from "./labels/label-editor.js";
import { LabelTable } from "./labels/label-table.js";
import { lines } from "./settings/controls.js";
import { Form } from "./ui/form.js";
import { showHeadline } from "./ui/headline.js";
import { Notice } from "./ui/notice.js";
import { FormDraft } from "./ui/unsaved.js";

const APPLYING_INTERVAL_MS = 2_000;

await openProjectPage("labels", async ({ api, path, project, notice, refreshCounts }) => {
  const applying = new Notice(byId("applying"));
  const editor = new LabelEditor(api, path, load);
  const table = new LabelTable(project, editor);
  let timer = 0;

  async function load() {
    clearTimeout(timer);
    try {
      const [usage, settings] = await Promise.all([api.get(`${path}/labels`), api.get(path)]);
      notice.clear();
      showUsage(usage);
      table.show(usage, settings.label_descriptions);
      refreshCounts();
      if (!usage.applying) return applying.clear();
      applying.show("good", t("labels.applying"));
      timer = setTimeout(load, APPLYING_INTERVAL_MS);
    } catch (error) {
      notice.showError(error, load);
    }
  }

  byId("add-form").hidden = Boolean(project.archived_at);
  const draft = new FormDraft(byId("add-form"), "add");
  const form = new Form(byId("add-form"), {
    submit: async () => {
      await editor.add(lines(form.text("labels")));
      form.clear();
      draft.markSaved();
    },
  });
  await load();
});

function showUsage({ labels, estimated }) {
  const current = labels.filter((label) => !label.retired);
  const unused = current.filter((label) => label.answers + label.tasks === 0).length;
  const detail = unused === 0 ? t("labels.all-used") : t("labels.unused", { count: unused });
  // A sample cannot show that a label is unused.
  const isCertain = !estimated || unused === 0;
  showHeadline(byId("headline"), t("labels.headline", { count: current.length }), isCertain ? detail : null);
}
