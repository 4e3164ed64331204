import { Outbox } from "./annotate/outbox.js";
import { showChecks } from "./check/check-list.js";
import { byId } from "./dom.js";
import { setTitle } from "./frame/header.js";
import { t } from "./i18n/messages.js";
import { showOwnJoinRequests } from "./people/join-requests.js";
import { Notice } from "./ui/notice.js";
import { InactiveProjects } from "./projects/inactive-projects.js";
import { ProjectList } from "./projects/project-list.js";
import { Session } from "./frame/session.js";

const session = await Session.open();
const list = new ProjectList(session);
const inactive = new InactiveProjects(session.api, byId("inactive"), () => list.load());
const notice = new Notice(byId("notice"));
setTitle(t("projects.title"));
await load();
sendLeftoverAnswers();
// Going back to this page must not invite to a project that has been finished since.
addEventListener("pageshow", ({ persisted }) => persisted && load());

byId("new-project").hidden = byId("check-data").hidden = !session.isAdmin;

async function load() {
  try {
    await Promise.all([list.load(), inactive.load(), showOwnJoinRequests(session.api, load), session.isAdmin && showChecks(session.api)]);
    notice.clear();
  } catch (error) {
    notice.showError(error, load);
  }
}

/** Sends the answers that an earlier visit to a desk could not. */
function sendLeftoverAnswers() {
  const outbox = new Outbox(session);
  if (outbox.pending.length === 0) return;
  outbox.addEventListener("drained", load);
  outbox.flush();
}
