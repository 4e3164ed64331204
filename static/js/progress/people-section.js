import { inLocalDays } from "../charts/days.js";
import { byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { teamLinkButton } from "../people/invitations.js";
import { describeConcerns } from "../quality/people.js";
import { line, sectionHeading, showSection } from "../ui/section.js";

/** What the server's `ConcernFinder` needs to compare somebody with the others. */
const MIN_ANSWERS = 10;
const MIN_PEOPLE = 3;

/** The team, a link that invites more people, and those who need a look. */
export async function showPeople(page) {
  const { api, path, project, may } = page;
  const { people, people_count: count } = await inLocalDays((query) => api.get(`${path}/activity${query}`));
  const marked = people.filter(({ concerns }) => concerns.length > 0).map(({ name, concerns }) => ({ name, concerns }));
  const why = () => element("a", { class: "button small", href: pageURL(project, "quality") }, t("progress.why"));
  const canCompare = people.filter(({ answers }) => answers >= MIN_ANSWERS).length >= MIN_PEOPLE;
  const unmarked = t(canCompare ? "progress.look.nobody" : "progress.look.too-few");
  const state = marked.length > 0 ? t("progress.look.some", { count: marked.length, total: count }) : unmarked;
  showSection("team", [count, marked, state], () => [
    sectionHeading("team", t("page.people"), may("people") && element("a", { href: pageURL(project, "people") }, t("progress.manage"))),
    element("ul", { class: "lines" }, [
      line(t("progress.active", { count }), state, may("people") && teamLinkButton(page, byId("secret"))),
      marked.map(({ name, concerns }) => line(element("bdi", {}, name), describeConcerns(concerns), why())),
    ]),
  ]);
}
