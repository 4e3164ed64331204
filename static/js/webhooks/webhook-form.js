import { byId, element } from "../dom.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { secretNotice } from "../ui/secret-notice.js";
import { EVENTS } from "./events.js";

/** Creates or edits a webhook. A new webhook's signing secret is shown once. */
export class WebhookForm {
  #api;
  #path;
  #form;
  #onChange;
  #formElement = byId("webhook-form");
  #notice = new Notice(byId("made"));
  /** The webhook being edited, or null when creating one. */
  #webhook = null;

  /** @param {() => void} onChange called after a webhook is created or edited */
  constructor(api, path, onChange) {
    this.#api = api;
    this.#path = `${path}/webhooks`;
    this.#onChange = onChange;
    byId("webhook-events").append(
      ...Object.entries(EVENTS).map(([event, name]) =>
        element(
          "label",
          { class: "check" },
          element("input", { type: "checkbox", name: "event", value: event }),
          element("span", {}, name, " ", element("code", { class: "muted" }, event)),
        ),
      ),
    );
    this.#form = new Form(this.#formElement, {
      check: () => (this.#events.length > 0 ? null : ["events", "Choose at least one event."]),
      submit: () => (this.#webhook === null ? this.#add() : this.#save()),
    });
    this.#formElement.addEventListener("input", () => this.#notice.clear());
    byId("webhook-cancel").addEventListener("click", () => this.close());
  }

  edit(webhook) {
    this.#notice.clear();
    this.#fill(webhook);
    this.#formElement.scrollIntoView({ block: "nearest" });
    this.#formElement.elements.url.focus();
  }

  /** @param {number} [id] close only if this webhook is being edited */
  close(id = this.#webhook?.id) {
    if (this.#webhook === null || this.#webhook.id !== id) return;
    this.#notice.clear();
    this.#fill(null);
  }

  #fill(webhook) {
    this.#webhook = webhook;
    this.#form.clear();
    byId("webhook-form-title").textContent = webhook === null ? "New webhook" : "Change a webhook";
    byId("webhook-save").textContent = webhook === null ? "Add webhook" : "Save";
    byId("webhook-cancel").hidden = webhook === null;
    if (webhook === null) return;
    this.#formElement.elements.url.value = webhook.url;
    for (const box of this.#boxes) box.checked = webhook.events.includes(box.value);
  }

  get #boxes() {
    return Array.from(this.#formElement.querySelectorAll("[name='event']"));
  }

  get #events() {
    return this.#boxes.filter((box) => box.checked).map((box) => box.value);
  }

  async #add() {
    const webhook = await this.#api.post(this.#path, { url: this.#form.text("url"), events: this.#events });
    this.#form.clear();
    byId("made").replaceChildren(
      secretNotice(
        `Use this secret at ${webhook.url} to verify message signatures. It will not be shown again.`,
        webhook.secret,
      ),
    );
    this.#onChange();
  }

  async #save() {
    const { id, etag } = this.#webhook;
    try {
      const { body } = await this.#api.patch(
        `${this.#path}/${id}`, { url: this.#form.text("url"), events: this.#events }, etag,
      );
      this.#fill(null);
      this.#notice.show("good", `Saved. Messages go to ${body.url}, with the same secret.`);
    } catch (error) {
      if (error.status !== 412) throw error;
      this.#notice.show("warn", "Somebody else has changed the webhook since you opened it.", [
        { label: "Show theirs", onClick: () => this.#showTheirs(id) },
      ]);
    }
    this.#onChange();
  }

  async #showTheirs(id) {
    try {
      this.edit(await this.#api.get(`${this.#path}/${id}`));
    } catch (error) {
      this.#notice.show("bad", error.message);
    }
  }
}
