import { byId, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { labeledBox } from "../ui/field.js";
import { Form } from "../ui/form.js";
import { Notice } from "../ui/notice.js";
import { secretNotice } from "../ui/secret-notice.js";
import { showToast } from "../ui/toast.js";
import { FormDraft } from "../ui/unsaved.js";
import { eventName, EVENTS } from "./events.js";

/** Creates or edits a webhook. A new webhook's signing secret is shown once. */
export class WebhookForm {
  #api;
  #path;
  #form;
  #draft;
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
      ...EVENTS.map((event) =>
        labeledBox(
          { name: "event", value: event },
          element("span", {}, eventName(event), " ", element("code", { class: "muted" }, event)),
        ),
      ),
    );
    this.#form = new Form(this.#formElement, {
      check: () => (this.#events.length > 0 ? null : ["events", t("webhooks.no-event")]),
      submit: () => (this.#webhook === null ? this.#add() : this.#save()),
    });
    this.#draft = new FormDraft(this.#formElement, "webhook");
    this.#formElement.addEventListener("input", () => this.#notice.clear());
    byId("webhook-cancel").addEventListener("click", async () => {
      if (await this.#draft.confirmDiscard()) this.close();
    });
  }

  async edit(webhook) {
    if (await this.#draft.confirmDiscard()) this.#open(webhook);
  }

  #open(webhook) {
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
    byId("webhook-form-title").textContent = webhook === null ? t("webhooks.new") : t("webhooks.editing");
    byId("webhook-save").textContent = webhook === null ? t("webhooks.add") : t("common.save");
    byId("webhook-cancel").hidden = webhook === null;
    this.#formElement.elements.url.value = webhook?.url ?? "";
    for (const box of this.#boxes) box.checked = webhook?.events.includes(box.value) ?? false;
    this.#draft.markSaved();
  }

  get #boxes() {
    return Array.from(this.#formElement.querySelectorAll("[name='event']"));
  }

  get #events() {
    return this.#boxes.filter((box) => box.checked).map((box) => box.value);
  }

  async #add() {
    const webhook = await this.#api.post(this.#path, { url: this.#form.text("url"), events: this.#events });
    this.#fill(null);
    byId("made").replaceChildren(secretNotice(t("webhooks.secret", { url: webhook.url }), webhook.secret));
    this.#onChange();
  }

  async #save() {
    const { id, etag } = this.#webhook;
    try {
      const { body } = await this.#api.patch(
        `${this.#path}/${id}`, { url: this.#form.text("url"), events: this.#events }, etag,
      );
      this.#fill(null);
      showToast(t("webhooks.saved", { url: body.url }));
    } catch (error) {
      if (error.status !== 412) throw error;
      const showTheirs = async () => this.#open(await this.#api.get(`${this.#path}/${id}`));
      this.#notice.show("warn", t("webhooks.conflict"), [
        { label: t("settings.show-theirs"), onClick: () => this.#notice.loading(showTheirs) },
      ]);
    }
    this.#onChange();
  }
}
