// How often a person and the judge each agree with the other people.

import { element } from "../../dom.js";
import { formatPercent } from "../../i18n/format.js";
import { t } from "../../i18n/messages.js";
import { agreementHeading } from "./headings.js";

/** @type {(subject: import("./subject.js").Subject, figures: any) => HTMLElement} */
export function agreementSection(subject, figures) {
  const { agreement } = figures;
  /** @type {(name: string, share: number) => HTMLElement} */
  const row = (name, share) => element(
    "tr",
    {},
    element("th", { scope: "row" }, name),
    element("td", {}, element("i", { class: "meter", style: { "--at": share } })),
    element("td", { class: "end" }, element("b", {}, formatPercent(share))),
  );
  const head = element("thead", {}, element("tr", {}, element("th", { colspan: 3 }, t("judge.agreement"))));
  const body = element("tbody", {}, row(t("judge.agreement.person"), agreement.person.value), row(t("judge.judge"), agreement.judge.value));
  return element(
    "section",
    { class: "stack tight", id: "agreement" },
    element("div", { class: "row heading" }, element("h2", {}, agreementHeading(figures))),
    element("table", { class: "table" }, head, body),
    element("p", { class: "caption" }, t("judge.agreement.method", { tasks: subject.counted(agreement.tasks) })),
  );
}
