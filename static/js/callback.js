// The page that the OpenID Connect provider redirects back to. The prefix of `state` tells why the user went there:
// `connect.` to link an identity to their account, `join.` to accept an invitation, and otherwise to log in.

import { sameOriginURL } from "./account/provider.js";
import { API } from "./api.js";
import { byId } from "./dom.js";
import { setTitle, showHeader } from "./frame/header.js";
import { t } from "./i18n/messages.js";
import { joinedURL } from "./people/join-requests.js";
import { redirect } from "./readiness.js";
import { Notice } from "./ui/notice.js";

/** The provider's error codes that have a message (RFC 6749, section 4.1.2.1). */
const PROVIDER_ERRORS = {
  access_denied: "callback.denied",
  temporarily_unavailable: "callback.busy",
  server_error: "callback.provider-failed",
};

setTitle(t("callback.title"));
showHeader();

const api = new API();
const parameters = new URLSearchParams(location.search);
const state = parameters.get("state") ?? "";
// Keep the single-use authorization code out of the browser history.
history.replaceState(null, "", location.pathname);
await finish();

async function finish() {
  if (!parameters.has("code")) {
    return showError(t(PROVIDER_ERRORS[parameters.get("error")] ?? "callback.invalid"));
  }
  const request = { code: parameters.get("code"), state, iss: parameters.get("iss") };
  try {
    if (state.startsWith("connect.")) {
      await api.post("/identities", request);
      redirect("/account");
    } else {
      const { project, next } = await api.post("/login/answer", request);
      redirect(project ? await joinedURL(api, project) : sameOriginURL(next).href);
    }
  } catch (error) {
    showError(error.message);
  }
}

function showError(message) {
  const isInvited = state.startsWith("join.");
  new Notice(byId("notice")).show("bad", message);
  byId("title").textContent = t("callback.failed");
  byId("invited").hidden = !isInvited;
  byId("back").hidden = isInvited;
  if (state.startsWith("connect.")) {
    byId("back-link").href = "/account";
    byId("back-link").textContent = t("callback.back-to-account");
  }
}
