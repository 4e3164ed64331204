// A project's webhooks page. `Refresher` polls both the list and the delivery log, which is the only section.

import { openProjectPage } from "./frame/project-page.js";
import { Refresher } from "./frame/refresher.js";
import { DeliveryLog } from "./webhooks/delivery-log.js";
import { WebhookForm } from "./webhooks/webhook-form.js";
import { WebhookList } from "./webhooks/webhook-list.js";

await openProjectPage({ title: "Webhooks", permission: "curate" }, async ({ api, path, notice }) => {
  const refresh = () => refresher.now();
  const log = new DeliveryLog(api, path, refresh);
  const form = new WebhookForm(api, path, refresh);
  const list = new WebhookList({ api, path, notice, form, log, onChange: refresh });
  const refresher = new Refresher({ log }, list, notice);
  refresher.show("log");
});
