import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { answerCount, OutboxStorage } from "./outbox-storage.js";

/** Resolves to whether to log out. Asks first if some of the user's answers have not reached the server. */
export async function confirmLogOut(user) {
  const count = answerCount(new OutboxStorage(user.id).pending);
  return count === 0 || confirmed(t("desk.unsent", { count }), [t("desk.log-out.explanation")], t("frame.log-out"));
}
