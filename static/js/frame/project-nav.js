import { totalOf } from "../charts/progress-bar.js";
import { element, renderIfChanged } from "../dom.js";
import { formatCount } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { mayUseWhisper } from "../model/protocols.js";
import { ALONE } from "../projects/quorums.js";

/** Each page of a project: its address, the permission that it requires, and its page in the manual. */
export const PAGES = {
  progress: { path: "/projects/:id", permission: "results", topic: "reference/labeling/index" },
  tasks: { path: "/projects/:id/tasks", permission: "results", topic: "reference/labeling/find" },
  review: { path: "/projects/:id/review", permission: "adjudicate", topic: "reference/labeling/review" },
  quality: { path: "/projects/:id/quality", permission: "results", topic: "reference/labeling/quality" },
  speech: { path: "/projects/:id/speech", permission: "curate", topic: "tutorials/whisper", applies: mayUseWhisper },
  model: { path: "/projects/:id/model", permission: "results", topic: "reference/labeling/active-learning" },
  sources: { path: "/projects/:id/sources", permission: "results", topic: "reference/labeling/uploads" },
  export: { path: "/projects/:id/export", permission: "results", topic: "reference/labeling/download" },
  people: { path: "/projects/:id/people", permission: "people", topic: "reference/labeling/people" },
  settings: { path: "/projects/:id/settings", permission: "curate", topic: "reference/labeling/setup" },
  webhooks: { path: "/webhooks/:id", permission: "curate", topic: "api/webhooks" },
  annotate: { path: "/annotate/:id", permission: "label", topic: "reference/labeling/annotator" },
};

/** The six places, and Settings. Each opens its first page, and lists all its pages above the content. */
const PLACES = [
  { name: "overview", pages: ["progress"] },
  { name: "tasks", pages: ["tasks", "sources"], count: ({ tasks }) => totalOf(tasks) },
  { name: "review", pages: ["review"], count: toReview, isForTeams: true },
  { name: "quality", pages: ["quality"], isForTeams: true },
  { name: "model", pages: ["speech", "model"] },
  { name: "export", pages: ["export"] },
  { name: "settings", pages: ["settings", "people", "webhooks"] },
];

/** The address of one of a project's pages, such as `pageURL(project, "tasks", { state: "open" })`. */
export function pageURL(project, page, query = {}) {
  const search = new URLSearchParams(query).toString();
  return PAGES[page].path.replace(":id", encodeURIComponent(project.id)) + (search === "" ? "" : `?${search}`);
}

/** Whether the user may open this page of the project. */
export function mayOpen(project, page) {
  const { permission, applies = () => true } = PAGES[page];
  return project.permissions.includes(permission) && applies(project);
}

/** A page's name. Beside the speech model, the general page about models is only for the details. */
export function pageName(project, page) {
  return t(page === "model" && mayOpen(project, "speech") ? "page.model-details" : `page.${page}`);
}

/** Where the user starts in a project. */
export function homeURL(project) {
  return pageURL(project, mayOpen(project, "progress") ? "progress" : "annotate");
}

/** The navigation between a project's pages. Team matters are hidden while somebody works alone. */
export class ProjectNav {
  places = element("nav", { class: "nav", "aria-label": t("frame.project") });
  /** The pages of the current place. */
  pages = element("nav", { class: "subnav" });
  #project;
  #current;

  constructor(project, currentPage) {
    this.#project = project;
    this.#current = currentPage;
    this.showCounts({ tasks: { contested: 0 }, flags: 0, members: 0 });
    for (const nav of [this.places, this.pages]) new ResizeObserver(() => revealCurrent(nav)).observe(nav);
  }

  /** @param {object} counts the response of `GET /projects/:project/counts` */
  showCounts(counts) {
    const project = this.#project;
    const current = this.#current;
    const isAlone = project.policy === ALONE && counts.members <= 1 && toReview(counts) === 0;
    document.body.classList.toggle("alone", isAlone);
    const shownPages = ({ pages, isForTeams }) =>
      pages.filter((page) => page === current || (mayOpen(project, page) && !(isAlone && isForTeams)));
    const places = PLACES.map((place) => ({ ...place, pages: shownPages(place) }))
      .filter(({ pages }) => pages.length > 0);
    const own = places.find(({ pages }) => pages.includes(current));
    const link = (page, isCurrent, ...content) =>
      element("a", { href: pageURL(project, page), "aria-current": isCurrent && "page" }, content);
    renderIfChanged(this.places, places.map(({ pages }) => pages[0]), () => places.map((place) =>
      link(place.pages[0], place === own, t(`nav.${place.name}`), element("span", { class: `count for-${place.name}` }))));
    for (const [index, { count }] of places.entries()) {
      this.places.children[index].lastChild.textContent = count?.(counts) > 0 ? formatCount(count(counts)) : "";
    }
    Object.assign(this.pages, { hidden: own.pages.length === 1, ariaLabel: t(`nav.${own.name}`) });
    renderIfChanged(this.pages, own.pages, (pages) =>
      pages.map((page) => link(page, page === current, pageName(project, page))));
  }
}

function toReview({ tasks, flags }) {
  return tasks.contested + flags;
}

/** Scrolls a navigation that is wider than the screen to its current entry. */
function revealCurrent(nav) {
  const current = nav.querySelector("[aria-current]")?.getBoundingClientRect();
  if (current) nav.scrollLeft += current.left + (current.width - innerWidth) / 2;
}
