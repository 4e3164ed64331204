import { kindOf } from "../answers/kinds.js";
import { element } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { modelTitle } from "../model/model-names.js";
import { furtherConditions } from "../tasks/conditions.js";
import { questionTitle } from "../tasks/questions.js";

/** Says which tasks a version holds. A source or a person is given by number until their name has loaded. */
export function filterSentence({ api, path, project }, filter) {
  const sentence = element("p");
  const show = (choices) => {
    const parts = conditions(project, filter, choices);
    // An erasure empties a filter.
    const text = parts.length > 0 ? formatList(parts) : t("versions.filter-erased");
    sentence.textContent = t("versions.filter", { conditions: text });
  };
  show({ sources: [], annotators: [] });
  if (filter.source || filter.annotator || filter.differs_from_annotator) {
    api.get(`${path}/task-search/choices`).then(show, () => {});
  }
  return sentence;
}

function conditions(project, filter, { sources, annotators }) {
  const named = (name, value) => t("versions.named-value", { name, value });
  const nameIn = (choices, id) => choices.find((each) => each.id === id)?.name ?? `#${id}`;
  const descriptions = {
    q: (text) => named(t("tasks.column.text"), text),
    question: (name) => named(t("quality.questions.question"), questionTitle(project, name)),
    label: (label) => named(t("tasks.column.label"), kindOf(project).fixedLabels?.[label] ?? label),
    model: (model) => named(t("tasks.column.model"), modelTitle(model)),
    verdict: (verdict) => named(t("tasks.column.verdict"), kindOf(project).fixedLabels?.[verdict] ?? verdict),
    state: (state) => named(t("tasks.column.state"), t(`state.${state}`)),
    source: (id) => named(t("tasks.column.source"), nameIn(sources, id)),
    annotator: (id) => named(t("tasks.column.annotator"), nameIn(annotators, id)),
  };
  return [
    ...Object.entries(descriptions).flatMap(([key, describe]) => (key in filter ? describe(filter[key]) : [])),
    ...furtherConditions(filter, annotators).map(({ text }) => text),
  ];
}
