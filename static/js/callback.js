// The page that the OpenID Connect provider redirects back to. The prefix of `state` tells why the user went there:
// `connect.` to link an identity to their account, `join.` to accept an invitation, and otherwise to log in.

import { API } from "./api.js";
import { byId } from "./dom.js";
import { Notice } from "./ui/notice.js";
import { sameOriginURL } from "./account/provider.js";

/** Messages for the provider's error codes (RFC 6749, section 4.1.2.1; OpenID Connect Core 1.0, section 3.1.2.6). */
const PROVIDER_ERRORS = {
  access_denied: "The provider did not let you in, or you cancelled the login.",
  temporarily_unavailable: "The provider is too busy just now. Try again in a moment.",
  server_error: "Something went wrong at the provider. Try again in a moment.",
};

const api = new API();
const parameters = new URLSearchParams(location.search);
const state = parameters.get("state") ?? "";
// Keep the single-use authorization code out of the browser history.
history.replaceState(null, "", location.pathname);
await finish();

async function finish() {
  if (!parameters.has("code")) {
    return showError(PROVIDER_ERRORS[parameters.get("error")] ?? "The provider sent an invalid response.");
  }
  const request = { code: parameters.get("code"), state, iss: parameters.get("iss") };
  try {
    if (state.startsWith("connect.")) {
      await api.post("/identities", request);
      location.replace("/account");
    } else {
      const { project, next } = await api.post("/login/answer", request);
      location.replace(project ? `/projects/${project}` : sameOriginURL(next).href);
    }
  } catch (error) {
    showError(error.message);
  }
}

function showError(message) {
  const isInvited = state.startsWith("join.");
  new Notice(byId("notice")).show("bad", isInvited ? `${message} Open the invitation link to try again.` : message);
  byId("back").hidden = isInvited;
  if (state.startsWith("connect.")) {
    byId("back-link").href = "/account";
    byId("back-link").textContent = "Back to your account";
  }
}
