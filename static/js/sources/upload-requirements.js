import { byId, element, renderIfChanged } from "../dom.js";
import { formatBytes } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { requirements } from "../storage/rule-descriptions.js";

/** Shows the project's upload requirements and remaining quota in the upload form. */
export async function showUploadRequirements({ api, path }) {
  const storage = await api.get(`${path}/storage`);
  const { quota, bytes, pending_bytes: pending } = storage;
  const room = quota === null ? [] : [t("upload.room", { size: formatBytes(Math.max(0, quota - bytes - pending)) })];
  const facts = [...requirements(storage), ...room];
  byId("demands").hidden = facts.length === 0;
  renderIfChanged(byId("demands"), facts, () => facts.map((fact) => element("li", {}, fact)));
}
