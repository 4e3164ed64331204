import { confirmLogOut } from "../annotate/log-out.js";
import { API } from "../api.js";
import { byId } from "../dom.js";
import { t } from "../i18n/messages.js";
import { track } from "../readiness.js";
import { guardDialogs } from "../ui/dialog-escape.js";
import { Notice } from "../ui/notice.js";
import { showToast } from "../ui/toast.js";
import { accountLinks, showHeader } from "./header.js";
import { claimTab, clearLeftovers } from "./leftovers.js";

const REDIRECT_GUARD_MS = 5000;

let nextRedirectAt = 0;

/** The current user, for pages that require a login. */
export class Session {
  /** What the page has to do while it still has a session. */
  beforeLogOut = async () => {};
  /** The message area at the top of the page. */
  notice = new Notice(byId("notice"));

  constructor(api, user) {
    this.api = api;
    this.user = user;
  }

  get isAdmin() {
    return this.user.role === "admin";
  }

  /**
   * Loads the session and shows the header. Without a session, redirects to the login page (or setup, on a new server)
   * and never resolves.
   */
  static async open(api = new API({ onLoggedOut: goToLogin })) {
    const { user } = await fetchSession(api);
    claimTab(user);
    guardDialogs();
    const session = new Session(api, user);
    showHeader(accountLinks(session));
    return session;
  }

  /** Like `open`, and requests a resource at the same time, which saves a round trip. `loading` resolves to it. */
  static async openWith(path) {
    const api = new API({ onLoggedOut: goToLogin });
    const loading = api.get(path);
    // The caller sees a failure only if there is a session.
    loading.catch(() => {});
    return { session: await Session.open(api), loading };
  }

  async logOut() {
    if (!(await confirmLogOut(this.user))) return;
    await this.beforeLogOut();
    try {
      await this.api.delete("/session");
    } catch (error) {
      // Only the server can end a session, and 401 says that it has.
      if (error.status !== 401) return showToast(t("frame.log-out-failed", { reason: error.message }));
    }
    clearLeftovers();
    location.assign("/login");
  }
}

async function fetchSession(api) {
  try {
    return await api.get("/session");
  } catch (error) {
    // The redirect to the login page has started. Never resolve, so that the rest of this page does not run.
    if (error.status === 401) return track(new Promise(() => {}));
    new Notice(byId("notice")).showError(error, () => location.reload());
    throw error;
  }
}

/** Several requests can get 401 at once, and Chromium never finishes a navigation that is started twice. */
function goToLogin() {
  // The guard expires, because the user may choose to stay for an unsaved form.
  if (performance.now() < nextRedirectAt) return;
  nextRedirectAt = performance.now() + REDIRECT_GUARD_MS;
  location.replace(`/login?next=${encodeURIComponent(location.pathname + location.search + location.hash)}`);
}
