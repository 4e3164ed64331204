// A project's labels: how often each is used, and adding, reordering, renaming, merging and retiring them.

import { byId, element } from "./dom.js";
import { pageURL } from "./frame/project-nav.js";
import { openProjectPage } from "./frame/project-page.js";
import { t } from "./i18n/messages.js";
import { LabelEditor } from "./labels/label-editor.js";
import { LabelTable } from "./labels/label-table.js";
import { lines } from "./settings/controls.js";
import { questionTitle, votedQuestions } from "./tasks/questions.js";
import { Form } from "./ui/form.js";
import { showHeadline } from "./ui/headline.js";
import { Notice } from "./ui/notice.js";

const APPLYING_INTERVAL_MS = 2_000;

await openProjectPage("labels", async ({ api, path, project, notice, refreshCounts }) => {
  const applying = new Notice(byId("applying"));
  const question = chooseQuestion(project);
  const editor = new LabelEditor(api, path, load, question);
  const table = new LabelTable(project, editor);
  let timer = 0;

  async function load() {
    clearTimeout(timer);
    await notice.loading(async () => {
      const [usage, settings] = await Promise.all([api.get(`${path}/labels`), api.get(path)]);
      usage.labels = usage.labels.filter((label) => label.question === question);
      showUsage(usage);
      const asked = settings.form.questions.find(({ name }) => name === question) ?? settings;
      table.show(usage, asked.label_descriptions ?? {});
      refreshCounts();
      if (!usage.applying) return applying.clear();
      applying.show("good", t("labels.applying"));
      timer = setTimeout(load, APPLYING_INTERVAL_MS);
    });
  }

  byId("add-form").hidden = Boolean(project.archived_at);
  const form = new Form(byId("add-form"), {
    draftName: "add",
    submit: async () => {
      await editor.add(lines(form.text("labels")));
      form.clear();
    },
  });
  await load();
});

/** Links to each question of a form that has labels, and returns the name of the one to show. */
function chooseQuestion(project) {
  const questions = votedQuestions(project).filter(({ kind, labels }) => labels?.length > 0 && kind !== "ranking");
  const wanted = new URLSearchParams(location.search).get("question");
  const chosen = (questions.find(({ name }) => name === wanted) ?? questions[0])?.name;
  const link = ({ name }) =>
    name === chosen
      ? element("b", { "aria-current": "page", dir: "auto" }, questionTitle(project, name))
      : element("a", { href: pageURL(project, "labels", { question: name }), dir: "auto" }, questionTitle(project, name));
  byId("questions").append(...questions.map(link));
  byId("questions").hidden = questions.length === 0;
  return chosen;
}

function showUsage({ labels, estimated }) {
  const current = labels.filter((label) => !label.retired);
  const unused = current.filter((label) => label.answers + label.tasks === 0).length;
  const detail = unused === 0 ? t("labels.all-used") : t("labels.unused", { count: unused });
  // A sample cannot show that a label is unused.
  const isCertain = !estimated || unused === 0;
  showHeadline(byId("headline"), t("labels.headline", { count: current.length }), isCertain ? detail : null);
}
