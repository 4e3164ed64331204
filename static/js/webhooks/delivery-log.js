import { actionButton, byId, element, renderIfChanged } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { Notice } from "../ui/notice.js";
import { verdict } from "../ui/status.js";
import { tableOr } from "../ui/table.js";
import { eventName } from "./events.js";

/** A delivery raises no live event, so the log polls while one is under way. */
const PENDING_INTERVAL_MS = 1_500;
const VERDICTS = { pending: "skipped", delivered: "pass", failed: "fail" };

/** The paginated log of one webhook's deliveries. */
export class DeliveryLog {
  #api;
  #path;
  #onChange;
  #notice = new Notice(byId("log-notice"));
  /** The webhook whose log is open, or null. */
  #webhook = null;
  /** The pagination cursor; null for the newest page. */
  #before = null;
  #next = null;
  #timer = 0;
  /** The ids of the deliveries whose payload is expanded. */
  #expanded = new Set();

  /** @param {() => Promise<void>} onChange called after a page change or a redelivery */
  constructor(api, path, onChange) {
    this.#api = api;
    this.#path = `${path}/webhooks`;
    this.#onChange = onChange;
    byId("close-log").addEventListener("click", () => {
      this.close();
      byId("headline").focus();
    });
    byId("newest").addEventListener("click", () => this.#goToPage(null));
    byId("older").addEventListener("click", () => this.#goToPage(this.#next));
  }

  async open(webhook) {
    this.#webhook = webhook;
    this.#before = null;
    this.#notice.clear();
    byId("log-address").textContent = webhook.url;
    byId("log").hidden = true;
    await this.#onChange();
    byId("log").hidden = false;
    byId("log-title").focus();
  }

  /** @param {number} [id] close only if the log belongs to this webhook */
  close(id = this.#webhook?.id) {
    if (this.#webhook?.id !== id) return;
    this.#webhook = null;
    byId("log").hidden = true;
  }

  /** @returns {Promise<boolean>} whether a delivery is pending */
  async load() {
    const webhook = this.#webhook;
    if (webhook === null) return false;
    const query = this.#before === null ? "" : `?before=${this.#before}`;
    const { deliveries, next } = await this.#api.get(`${this.#path}/${webhook.id}/deliveries${query}`);
    if (webhook !== this.#webhook) return false;
    this.#next = next;
    byId("newest").disabled = this.#before === null;
    byId("older").disabled = next === null;
    byId("log-pages").hidden = this.#before === null && next === null;
    const headers = ["event", "state", "response", "time", "action"].map((name) => t(`webhooks.column.${name}`));
    renderIfChanged(byId("deliveries"), [webhook.id, deliveries], () =>
      tableOr(t("webhooks.no-messages"), t("webhooks.messages"), headers, deliveries.map((each) => this.#row(each))),
    );
    const isPending = deliveries.some((delivery) => delivery.state === "pending");
    clearTimeout(this.#timer);
    if (isPending && !document.hidden) this.#timer = setTimeout(() => this.#onChange(), PENDING_INTERVAL_MS);
    return isPending;
  }

  async #goToPage(before) {
    this.#before = before;
    await this.#onChange();
    byId("log-title").focus();
  }

  #row(delivery) {
    const { id, event, state, attempts, status, failure } = delivery;
    const isWaiting = state === "pending" && attempts > 0;
    const note = (text) => element("div", { class: "note muted nowrap" }, text);
    const response = failure || (status && t("webhooks.accepted", { status }));
    const canResend = state !== "pending" || isWaiting;
    return [
      [element("div", { class: "nowrap" }, eventName(event)), this.#content(delivery)],
      [
        verdict(VERDICTS[state], t(`webhooks.state.${state}`)),
        attempts > 0 && note(t("webhooks.attempts", { count: attempts })),
      ],
      element("div", { class: "detail" }, response),
      [
        element("div", { class: "nowrap" }, formatDateTime(delivery.created_at)),
        isWaiting && note(t("webhooks.next-try", { time: formatDateTime(delivery.due_at) })),
      ],
      canResend && this.#resendButton(id, isWaiting ? t("webhooks.send-now") : t("webhooks.send-again")),
    ];
  }

  #resendButton(id, action) {
    const label = t("webhooks.action-on-message", { action, id: String(id) });
    return actionButton("button quiet nowrap", action, () => this.#resend(id), { "aria-label": label });
  }

  #content({ id, message, payload }) {
    const toggled = (event) => (event.target.open ? this.#expanded.add(id) : this.#expanded.delete(id));
    return element(
      "details",
      { open: this.#expanded.has(id), on: { toggle: toggled } },
      element("summary", {}, t("webhooks.message", { id: String(id) })),
      element(
        "pre",
        { class: "payload", tabindex: 0, dir: "ltr" },
        `webhook-id: ${message}\n\n${JSON.stringify(JSON.parse(payload), null, 2)}`,
      ),
    );
  }

  async #resend(id) {
    await this.#notice.attempt(async () => {
      await this.#api.post(`${this.#path}/${this.#webhook.id}/deliveries/${id}/redelivery`);
      this.#notice.show("good", t("webhooks.resending", { id: String(id) }));
    });
    await this.#onChange();
  }
}
