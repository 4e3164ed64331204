// A project's webhooks page.

import { openProjectPage } from "./frame/project-page.js";
import { DeliveryLog } from "./webhooks/delivery-log.js";
import { WebhookForm } from "./webhooks/webhook-form.js";
import { WebhookList } from "./webhooks/webhook-list.js";

await openProjectPage("webhooks", ({ api, path, notice, keepFresh }) => {
  const refresh = () => refresher.now();
  const log = new DeliveryLog(api, path, refresh);
  const form = new WebhookForm(api, path, refresh);
  const list = new WebhookList({ api, path, notice, form, log, onChange: refresh });
  const refresher = keepFresh(list, log);
});
