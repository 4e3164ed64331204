// A project's first page: how far it is, what to do next, and how its people are getting on.

import { describeKind, describePolicy } from "./answers/kinds.js";
import { showOriginNotice } from "./check/origin-notice.js";
import { byId } from "./dom.js";
import { openProjectPage } from "./frame/project-page.js";
import { WorkerNotice } from "./jobs/waiting.js";
import { showJoinRequests } from "./people/join-requests.js";
import { showLabelCounts } from "./progress/label-counts.js";
import { showModelAlert } from "./progress/model-alert.js";
import { showOverview } from "./progress/overview-view.js";
import { showPeople } from "./progress/people-section.js";
import { showMarkdown } from "./ui/markdown.js";

await openProjectPage("progress", build);

function build(page) {
  const { project } = page;
  byId("kind").textContent = `${describeKind(project)} · ${describePolicy(project)}`;
  showMarkdown(byId("guidelines"), project.guidelines_html);
  showOriginNotice(page);
  const joining = { load: () => page.may("people") && showJoinRequests(page, () => refresher.now()) };
  const workerNotice = new WorkerNotice(page.api);
  const overview = {
    async load() {
      const isCutting = await showOverview(page);
      workerNotice.watch(isCutting ? ["chunk"] : []);
      return isCutting;
    },
  };
  const parts = [showLabelCounts, showPeople, showModelAlert].map((show) => ({ load: () => show(page) }));
  const refresher = page.keepFresh(joining, overview, ...parts);
}
