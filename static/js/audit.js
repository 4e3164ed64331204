// The audit log page: lists the events, and asks the server to verify their hash chain.

import { byId, element } from "./dom.js";
import { formatCount, formatDateTime } from "./i18n/format.js";
import { Notice } from "./ui/notice.js";
import { table } from "./ui/table.js";
import { Session } from "./frame/session.js";

const { api } = await Session.open();
const notice = new Notice(byId("notice"));
let next = null;

byId("verify").addEventListener("click", verify);
byId("newest").addEventListener("click", () => show(null));
byId("older").addEventListener("click", () => show(next));
await show(null);

/** Shows the page of events before sequence number `before`, or the newest page if it is null. */
async function show(before) {
  try {
    const page = await api.get(`/audit${before === null ? "" : `?before=${before}`}`);
    notice.clear();
    next = page.next;
    byId("older").disabled = next === null;
    byId("newest").disabled = before === null;
    byId("events").replaceChildren(
      table(["Event", "Time", "User", "Action", "Subject", "Detail"], page.events.map(row), [0]),
    );
  } catch (error) {
    notice.show("bad", error.message, [{ label: "Try again", onClick: () => show(before) }]);
  }
}

function row(event) {
  return [
    formatCount(event.sequence),
    nowrap(formatDateTime(event.at)),
    event.actor === null ? nowrap("the service") : (event.name ?? `user ${event.actor}`),
    event.action,
    nowrap(event.subject),
    element("div", { class: "detail" }, event.detail),
  ];
}

function nowrap(text) {
  return element("span", { class: "nowrap" }, text);
}

async function verify() {
  byId("verify").disabled = true;
  try {
    const { is_intact: isIntact, events, head, faults } = await api.get("/audit/verification");
    if (isIntact) notice.show("good", `${formatCount(events)} events, none changed. The latest hash is ${head}.`);
    else notice.show("bad", faults.join(" "));
  } catch (error) {
    notice.show("bad", error.message);
  } finally {
    byId("verify").disabled = false;
  }
}
