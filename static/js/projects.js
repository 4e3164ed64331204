import { Outbox } from "./annotate/outbox.js";
import { showChecks } from "./check/check-list.js";
import { byId } from "./dom.js";
import { setTitle } from "./frame/header.js";
import { t } from "./i18n/messages.js";
import { showOwnJoinRequests } from "./people/join-requests.js";
import { InactiveProjects } from "./projects/inactive-projects.js";
import { ProjectList } from "./projects/project-list.js";
import { Session } from "./frame/session.js";

const session = await Session.open();
const list = new ProjectList(session);
const inactive = new InactiveProjects(session.api, byId("inactive"), () => list.load());
setTitle(t("projects.title"));
await load();
sendLeftoverAnswers();
// Going back to this page must not invite to a project that has been finished since.
addEventListener("pageshow", ({ persisted }) => persisted && load());

byId("new-project").hidden = byId("check-data").hidden = !session.isAdmin;

function load() {
  const { api, isAdmin, notice } = session;
  return notice.loading(() =>
    Promise.all([list.load(), inactive.load(), showOwnJoinRequests(api, load), isAdmin && showChecks(api)]));
}

/** Sends the answers that an earlier visit to a desk could not. */
function sendLeftoverAnswers() {
  const outbox = new Outbox(session);
  if (outbox.pending.length === 0) return;
  outbox.addEventListener("drained", load);
  outbox.flush();
}
