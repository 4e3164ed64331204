import { inLocalDays } from "../charts/days.js";
import { byId, element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { teamLinkButton } from "../people/invitations.js";
import { describeConcerns } from "../quality/people.js";
import { line, sectionHeading, showSection } from "../ui/section.js";

/** The team, a link that invites more people, and those who need a look. */
export async function showPeople(page) {
  const { api, path, project, may } = page;
  const { people, people_count: count } = await inLocalDays((query) => api.get(`${path}/activity${query}`));
  const marked = people.filter(({ concerns }) => concerns.length > 0).map(({ name, concerns }) => ({ name, concerns }));
  const why = () => element("a", { class: "button small", href: pageURL(project, "quality") }, t("progress.why"));
  const state = marked.length > 0 ? t("progress.look.some", { count: marked.length, total: count }) : t("progress.look.nobody");
  showSection("team", [count, marked], () => [
    sectionHeading("team", t("page.people"), may("people") && element("a", { href: pageURL(project, "people") }, t("progress.manage"))),
    element("ul", { class: "lines" }, [
      line(t("progress.active", { count }), state, may("people") && teamLinkButton(page, byId("secret"))),
      marked.map(({ name, concerns }) => line(element("bdi", {}, name), describeConcerns(concerns), why())),
    ]),
  ]);
}
