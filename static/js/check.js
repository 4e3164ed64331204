// Checks a data set from elsewhere: its report, its cleaned splits, and a project for its doubted labels.

import { CheckView } from "./check/check-view.js";
import { setTitle } from "./frame/header.js";
import { Session } from "./frame/session.js";
import { t } from "./i18n/messages.js";

const session = await Session.open();
setTitle(t("check.title"));
if (session.isAdmin) await new CheckView(session.api, session.notice).load();
else session.notice.show("warn", t("check.admins-only"));
