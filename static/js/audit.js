// The audit log page: lists the events, and asks the server to verify their hash chain.

import { byId, element } from "./dom.js";
import { setTitle } from "./frame/header.js";
import { Session } from "./frame/session.js";
import { formatCount, formatDateTime } from "./i18n/format.js";
import { t } from "./i18n/messages.js";
import { showHeadline } from "./ui/headline.js";
import { withAction } from "./ui/row-action.js";
import { secretNotice } from "./ui/secret-notice.js";
import { table } from "./ui/table.js";

const HEADERS = ["audit.event", "audit.time", "audit.user", "audit.action", "audit.subject", "audit.detail"];

const { api, notice } = await Session.open();
let next = null;

setTitle(t("audit.title"));
byId("notice").ariaLive = "polite";
withAction(byId("verify"), () => notice.loading(verify));
byId("newest").addEventListener("click", () => show(null));
byId("older").addEventListener("click", () => show(next));
await show(null);

/** Shows the page of events before sequence number `before`, or the newest page if it is null. */
async function show(before) {
  await notice.loading(async () => {
    const page = await api.get(`/audit${before === null ? "" : `?before=${before}`}`);
    next = page.next;
    if (before === null) showHeadline(byId("headline"), t("audit.headline", { count: page.events[0]?.sequence ?? 0 }));
    byId("older").disabled = next === null;
    byId("newest").disabled = before === null;
    byId("events").replaceChildren(table(t("audit.title"), HEADERS.map((key) => t(key)), page.events.map(row), [0]));
    byId("main").classList.remove("waiting");
  });
}

/** Actions, subjects and details are shown as they were recorded and hashed. */
function row(event) {
  const actor = event.actor === null ? t("audit.service") : (event.name ?? `#${event.actor}`);
  const recorded = [event.action, event.subject, event.detail].map((text) => element("bdi", {}, text));
  return [formatCount(event.sequence), formatDateTime(event.at), element("bdi", {}, actor), ...recorded];
}

async function verify() {
  const { is_intact: isIntact, events: count, head, faults } = await api.get("/audit/verification");
  if (isIntact) byId("notice").replaceChildren(secretNotice(t("audit.intact", { count }), head));
  else notice.show("bad", t("audit.changed", { faults: faults.join(" ") }));
}
