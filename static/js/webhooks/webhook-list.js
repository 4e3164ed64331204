import { confirmed } from "../ui/confirm.js";
import { badge, byId, element, renderIfChanged } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { eventName } from "./events.js";

/** The project's webhooks, with their controls. */
export class WebhookList {
  #api;
  #path;
  #notice;
  #form;
  #log;
  #onChange;

  /**
   * @param {object} parts `api`, `path` of the project, `notice`, `form` (a `WebhookForm`), `log` (a `DeliveryLog`),
   *   `onChange` (a listener)
   */
  constructor({ api, path, notice, form, log, onChange }) {
    this.#api = api;
    this.#path = `${path}/webhooks`;
    this.#notice = notice;
    this.#form = form;
    this.#log = log;
    this.#onChange = onChange;
  }

  /** Reloads the list. Returns false, which tells `Refresher` that no work is in progress. */
  async load() {
    const { webhooks } = await this.#api.get(this.#path);
    byId("no-webhooks").hidden = webhooks.length > 0;
    renderIfChanged(byId("webhooks"), webhooks, () => webhooks.map((webhook) => this.#item(webhook)));
    return false;
  }

  #item(webhook) {
    const { url, paused: isPaused, disabled_at: disabledAt } = webhook;
    return element(
      "li",
      {},
      element(
        "div",
        { class: "row apart" },
        element("span", { class: "address", dir: "ltr" }, url),
        badge(disabledAt !== null ? "stopped" : isPaused ? "paused" : "active"),
      ),
      element(
        "p",
        { class: "small muted" },
        `Events: ${webhook.events.map(eventName).join(" · ")}. Added ${formatDateTime(webhook.created_at)}.`,
      ),
      disabledAt !== null &&
        element(
          "p",
          { class: "small failure" },
          `Disabled since ${formatDateTime(disabledAt)}. ${webhook.disabled_because}`,
        ),
      element(
        "div",
        { class: "row" },
        this.#button("Messages", `Messages to ${url}`, () => this.#log.open(webhook)),
        !isPaused && this.#button("Send a test", `Send a test to ${url}`, () => this.#test(webhook)),
        this.#button("Change", `Change ${url}`, () => this.#form.edit(webhook)),
        isPaused
          ? this.#button("Resume", `Send to ${url} again`, () => this.#pause(webhook, false))
          : this.#button("Pause", `Send nothing to ${url} for now`, () => this.#pause(webhook, true)),
        this.#button("Remove", `Remove ${url}`, () => this.#remove(webhook)),
      ),
    );
  }

  #button(text, label, action) {
    return element(
      "button",
      { class: "button small", type: "button", "aria-label": label, on: { click: action } },
      text,
    );
  }

  #pause({ id, url, etag, disabled_at: disabledAt }, paused) {
    const message = paused
      ? `${url} is paused and will miss new events. Pending messages are sent when you resume it.`
      : disabledAt === null
        ? `${url} will receive new events.`
        : `${url} will receive new events. You can resend failed ones under Messages.`;
    return this.#attempt(() => this.#api.patch(`${this.#path}/${id}`, { paused }, etag), message);
  }

  async #test(webhook) {
    await this.#attempt(
      () => this.#api.post(`${this.#path}/${webhook.id}/test`),
      `Sending a test to ${webhook.url}. The result appears below.`,
    );
    await this.#log.open(webhook);
  }

  async #remove(webhook) {
    const message = [webhook.url, "It will receive no more events. Its message log and its secret are deleted."];
    if (!(await confirmed("Remove this webhook?", message, "Remove"))) return;
    this.#log.close(webhook.id);
    this.#form.close(webhook.id);
    await this.#attempt(() => this.#api.delete(`${this.#path}/${webhook.id}`), `${webhook.url} is removed.`);
    byId("webhooks-title").focus();
  }

  async #attempt(action, successMessage) {
    try {
      await action();
      this.#notice.show("good", successMessage);
    } catch (error) {
      this.#notice.show("bad", error.message);
    }
    await this.#onChange();
  }
}
