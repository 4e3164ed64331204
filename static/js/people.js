// A project's people: its members and pending invitations, the dialogs that bring somebody in, and who does what.

import { showAllocations } from "./allocations/allocations-section.js";
import { byId, element } from "./dom.js";
import { openProjectPage } from "./frame/project-page.js";
import { t } from "./i18n/messages.js";
import { enableAccountForm } from "./people/account-form.js";
import { enableAddForm } from "./people/add-form.js";
import { enableInvitationForm, InvitationTable } from "./people/invitations.js";
import { showJoinRequests } from "./people/join-requests.js";
import { MemberTable } from "./people/member-table.js";
import { offerTeams } from "./people/team-form.js";
import { ALONE, quorumButton, TEAM } from "./projects/quorums.js";
import { FoldedSection } from "./ui/folded-section.js";
import { showHeadline } from "./ui/headline.js";

await openProjectPage("people", (page) => {
  const { api, path, session } = page;
  const reload = () => refresher.now();
  const members = new MemberTable(page, reload);
  const invitations = new InvitationTable(page, reload);
  const allocations = new FoldedSection("allocations", (notice) => showAllocations({ ...page, notice }));
  let allowsPasswords = null;
  let timer = 0;
  if (page.project.policy === ALONE && page.may("curate")) byId("actions").after(teamNotice(page));

  async function load() {
    const [people, { invitations: pending }, loginMethods, waitingCount] = await Promise.all([
      api.get(`${path}/members`),
      api.get(`${path}/invitations`),
      allowsPasswords === null && api.get("/login"),
      showJoinRequests(page, reload),
    ]);
    if (allowsPasswords === null) {
      allowsPasswords = loginMethods.password;
      enableForms(people.governs);
    }
    showSummary(people.members, pending, waitingCount);
    members.show(people, allowsPasswords);
    invitations.show(pending, people.governs);
    // Joining raises no event, and the lead is likely to be waiting for it.
    clearTimeout(timer);
    if (pending.some((each) => each.uses_left)) timer = setTimeout(() => document.hidden || reload(), 5000);
  }

  /** @param {string[]} roles those that the user may grant */
  function enableForms(roles) {
    const invitation = enableInvitationForm(page, roles, reload);
    const offerInstead = (button, dialog) => {
      button.hidden = false;
      button.addEventListener("click", async () => (await invitation.cancel()) && dialog.open());
    };
    offerInstead(byId("add"), enableAddForm(page, roles, reload));
    if (session.isAdmin && allowsPasswords) offerInstead(byId("create"), enableAccountForm(page, roles, reload));
    byId("actions").hidden = false;
    offerTeams(page, roles, reload);
  }

  const refresher = page.keepFresh({ load }, { load: () => members.loadAnswerCounts() }, allocations);
});

/** Tells somebody who began alone what a second person changes. */
function teamNotice({ api, project }) {
  const button = quorumButton(api, project, TEAM, t("quorum.team"));
  return element("div", { class: "notice" }, element("p", {}, t("people.one-answer")), button);
}

function showSummary(members, invitations, waitingCount) {
  const count = members.length;
  const answer = count === 0 ? t("people.nobody") : t("people.headline", { count });
  if (waitingCount > 0) {
    showHeadline(byId("headline"), answer, t("people.awaiting-approval", { count: waitingCount }));
  } else if (invitations.length > 0) {
    showHeadline(byId("headline"), answer, t("people.invitations-pending", { count: invitations.length }));
  } else {
    const hasAnnotators = members.some(({ role }) => role === "annotator" || role === "reviewer");
    showHeadline(byId("headline"), answer, hasAnnotators ? null : t("people.invite-annotators"));
  }
}
