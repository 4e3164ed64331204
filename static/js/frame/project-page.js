import { APIError } from "../api.js";
import { byId, element, projectIdFromURL } from "../dom.js";
import { t } from "../i18n/messages.js";
import { redirect } from "../readiness.js";
import { menu } from "../ui/menu.js";
import { archivedNotice } from "./archived-notice.js";
import { accountLinks, setTitle, showHeader } from "./header.js";
import { homeURL, mayOpen, pageName, PAGES, pageURL, ProjectNav } from "./project-nav.js";
import { Refresher } from "./refresher.js";
import { Session } from "./session.js";

/**
 * @typedef {object} ProjectPage
 * @property {Session} session
 * @property {API} api
 * @property {any} project
 * @property {string} path the project's API path
 * @property {Session["notice"]} notice the message area at the top of the page
 * @property {(permission: string) => boolean} may
 * @property {() => Promise<void>} refreshCounts reloads the numbers in the navigation
 * @property {(...views: {load: () => Promise<boolean | void>}[]) => Refresher} keepFresh loads the views now and whenever the
 *   project changes
 */

/**
 * Opens a page of the project in the URL: loads the project, shows the navigation and redirects users who may not see
 * the page.
 *
 * @param {string} name the page's name in `project-nav.js`
 * @param {(page: ProjectPage) => Promise<void> | void} build fills the page
 */
export async function openProjectPage(name, build) {
  const path = `/projects/${encodeURIComponent(projectIdFromURL())}`;
  const { session, loading } = await Session.openWith(path);
  const { api, notice } = session;
  const project = await loading.catch((error) => notice.showError(error, () => location.reload()));
  if (!project) return;
  if (!mayOpen(project, name)) return redirect(homeURL(project));
  const nav = showFrame(session, project, name);
  if (project.archived_at) byId("notice").before(archivedNotice(api, project));
  // The numbers are only a hint, and the page's own requests report a lost connection.
  const refreshCounts = () => api.get(`${path}/counts`).then((totals) => nav.showCounts(totals), () => {});
  let firstCounts = refreshCounts();
  // Counting reads an index of all tasks, so the first refresh reuses the request above.
  const counts = {
    load() {
      const loading = firstCounts ?? refreshCounts();
      firstCounts = null;
      return loading;
    },
  };
  const keepFresh = (...views) => new Refresher(path, [...views, counts], notice);
  const may = (permission) => project.permissions.includes(permission);
  byId("main").classList.remove("waiting");
  try {
    await build({ session, api, project, path, notice, may, refreshCounts, keepFresh });
  } catch (error) {
    if (!(error instanceof APIError)) throw error;
    byId("main").classList.add("waiting");
    notice.showError(error, () => location.reload());
  }
}

function showFrame(session, project, name) {
  const nav = new ProjectNav(project, name);
  const label = mayOpen(project, "annotate") &&
    element("a", { class: "button primary label-link", href: pageURL(project, "annotate") }, t("page.annotate"));
  setTitle(pageName(project, name), project.name);
  showHeader(projectSwitcher(session, project), label, nav.places, accountLinks(session, PAGES[name]));
  (document.querySelector("[data-takes-tabs]") ?? byId("main")).prepend(nav.pages);
  return nav;
}

function projectSwitcher({ api, isAdmin }, current) {
  const link = (project) =>
    element("a", { href: homeURL(project), "aria-current": project.id === current.id && "true", dir: "auto" }, project.name);
  return menu({ class: "project-name switcher", id: "project-name" }, element("bdi", {}, current.name), async () => {
    const { projects } = await api.get("/projects").catch(() => ({ projects: [current] }));
    return [
      element("a", { href: "/" }, t("frame.all-projects")),
      isAdmin && element("a", { href: "/new" }, t("projects.new")),
      element("hr"),
      projects.map(link),
    ];
  });
}
