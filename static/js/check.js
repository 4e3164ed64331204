// Checks a data set from elsewhere: its report, its cleaned splits, and a project for its doubted labels.

import { CheckView } from "./check/check-view.js";
import { byId } from "./dom.js";
import { setTitle } from "./frame/header.js";
import { Session } from "./frame/session.js";
import { t } from "./i18n/messages.js";
import { Notice } from "./ui/notice.js";

const session = await Session.open();
const notice = new Notice(byId("notice"));
setTitle(t("check.title"));
if (session.isAdmin) await new CheckView(session.api, notice).load();
else notice.show("warn", t("check.admins-only"));
