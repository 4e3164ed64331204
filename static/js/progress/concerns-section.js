import { rangeStrip } from "../charts/range-strip.js";
import { element } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { formatDate, formatPercent, formatUnit } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { sectionHeading } from "./section.js";

/** The people who need a look, with the reasons and a link to their answers. */
export function concernsSection(project, people) {
  const marked = people.filter(({ concerns }) => concerns.length > 0);
  if (marked.length === 0) {
    const rules = element("p", { class: "muted" }, t("progress.look.rules"));
    return [sectionHeading("concerns", t("progress.look.nobody")), rules];
  }
  const items = marked.map(({ id, name, concerns }) => {
    const link = element(
      "a",
      { href: pageURL(project, "tasks", { annotator: id }), "aria-label": t("progress.look.answers-of", { name }) },
      t("progress.look.answers"),
    );
    return element(
      "li",
      {},
      element("b", {}, element("bdi", {}, name)),
      element("div", { class: "stack tight" }, concerns.map(describe), element("p", {}, link)),
    );
  });
  return [
    sectionHeading("concerns", t("progress.look.some", { count: marked.length, total: people.length })),
    element("ul", {}, items),
  ];
}

function describe({ code, value, answers, others, since }) {
  const key = `progress.concern.${code.replaceAll("_", "-")}`;
  if (since) return element("p", {}, t(key, { day: formatDate(since, { day: "numeric", month: "long" }) }));
  const isTime = code.startsWith("faster");
  const format = isTime ? formatDuration : formatPercent;
  const sentence = t(key, { value: format(value), count: answers });
  if (!others) return element("p", {}, sentence);
  const [low, high] = [format(others.low), format(others.high)];
  const range = low === high ? t("progress.look.others-all", { value: low }) : t("progress.look.others", { low, high });
  return [
    element("p", {}, sentence, " ", element("span", { class: "muted" }, range)),
    rangeStrip(value, others, isTime ? 1.1 * Math.max(value, others.high) : 1),
  ];
}

/** The time that an answer takes. */
export function formatDuration(seconds) {
  return formatUnit(seconds, "second", seconds < 10 ? 1 : 0);
}
