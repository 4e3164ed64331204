import { badge, byId, element, renderIfChanged } from "../dom.js";
import { formatDateTime, formatPlural } from "../i18n/format.js";
import { Notice } from "../ui/notice.js";
import { table } from "../ui/table.js";
import { eventName } from "./events.js";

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
  /** The ids of the deliveries whose payload is expanded. */
  #expanded = new Set();

  /** @param {() => Promise<void>} onChange called after a page change or a redelivery */
  constructor(api, path, onChange) {
    this.#api = api;
    this.#path = `${path}/webhooks`;
    this.#onChange = onChange;
    byId("close-log").addEventListener("click", () => {
      this.close();
      byId("webhooks-title").focus();
    });
    byId("newest").addEventListener("click", () => this.#goToPage(null));
    byId("older").addEventListener("click", () => this.#goToPage(this.#next));
  }

  async open(webhook) {
    this.#webhook = webhook;
    this.#before = null;
    this.#notice.clear();
    byId("log-title").textContent = `Messages to ${webhook.url}`;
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
    renderIfChanged(byId("deliveries"), [webhook.id, deliveries], () =>
      deliveries.length === 0
        ? element("p", {}, "Nothing was sent yet. Messages appear here when a subscribed event occurs.")
        : table(["Event", "State", "Response", "Time", ""], deliveries.map((delivery) => this.#row(delivery))),
    );
    return deliveries.some((delivery) => delivery.state === "pending");
  }

  async #goToPage(before) {
    this.#before = before;
    await this.#onChange();
    byId("log-title").focus();
  }

  #row(delivery) {
    const { id, event, state, attempts, status, failure } = delivery;
    const isWaiting = state === "pending" && attempts > 0;
    const when = (text, time) => element("div", { class: "nowrap" }, `${text}${formatDateTime(time)}`);
    return [
      [element("div", { class: "nowrap" }, eventName(event)), this.#content(delivery)],
      [
        badge(state),
        attempts > 0 && element("div", { class: "small muted nowrap" }, formatPlural(attempts, "attempt", "attempts")),
      ],
      element("div", { class: "detail small" }, failure ?? (status === null ? "–" : `Accepted with status ${status}.`)),
      [
        when("", delivery.created_at),
        isWaiting && element("div", { class: "small muted" }, when("next try ", delivery.due_at)),
      ],
      state === "pending" && !isWaiting ? "" : this.#resendButton(id, isWaiting ? "Send now" : "Send again"),
    ];
  }

  #resendButton(id, text) {
    const button = element("button", { class: "button small nowrap", type: "button" }, text);
    button.setAttribute("aria-label", `${text}: message ${id}`);
    button.addEventListener("click", () => this.#resend(id));
    return button;
  }

  #content({ id, message, payload }) {
    const toggled = (event) => (event.target.open ? this.#expanded.add(id) : this.#expanded.delete(id));
    return element(
      "details",
      { class: "small", open: this.#expanded.has(id), on: { toggle: toggled } },
      element("summary", {}, `Message ${id}`),
      element(
        "pre",
        { class: "payload", tabindex: 0, dir: "ltr" },
        `webhook-id: ${message}\n\n${JSON.stringify(JSON.parse(payload), null, 2)}`,
      ),
    );
  }

  async #resend(id) {
    try {
      await this.#api.post(`${this.#path}/${this.#webhook.id}/deliveries/${id}/redelivery`);
      this.#notice.show("good", `Message ${id} is being sent.`);
    } catch (error) {
      this.#notice.show("bad", error.message);
    }
    await this.#onChange();
  }
}
