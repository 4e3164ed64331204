import { byId, element, tightStack } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { Form } from "../ui/form.js";
import { exportEntry } from "./export-history.js";

const KINDS = ["source", "group", "annotator", "example"];
const SPLITS = ["train", "validation", "test"];

/** Finds the versions and exports that contain a file, a group, a person's votes or an example. */
export function setUpLineageForm({ api, path }) {
  const result = byId("lineage");
  const form = new Form(byId("lineage-form"), {
    fields: Object.fromEntries(KINDS.map((kind) => [kind, "subject"])),
    async submit() {
      result.replaceChildren();
      const query = new URLSearchParams({ [form.text("kind")]: form.text("subject") });
      const { sources, versions } = await api.get(`${path}/lineage?${query}`);
      result.replaceChildren(...sources.map(sourceLine), ...versions.toReversed().map(versionEntry));
      if (versions.length === 0) result.append(element("p", {}, t("lineage.no-version")));
    },
  });
  const showPrompt = () => {
    byId("lineage-prompt").textContent = t(`lineage-prompt.${form.text("kind")}`);
    result.replaceChildren();
  };
  byId("lineage-kind").addEventListener("change", showPrompt);
  showPrompt();
}

function sourceLine({ filename: name }) {
  return element("p", { class: "muted" }, t("lineage.file", { name }));
}

function versionEntry({ name, matches: count, splits, exports, models }) {
  const counts = SPLITS.filter((split) => split in splits).map((split) =>
    t("lineage.split", { split: t(`split.${split}`), number: splits[split] }),
  );
  return tightStack(
    element("h3", {}, t("lineage.found", { count, name, splits: formatList(counts, "unit") })),
    exports.length === 0
      ? element("p", { class: "muted" }, t("lineage.no-export"))
      : element("ul", { class: "entries" }, exports.map((match) => exportEntry(match.export, match.matches))),
    models.map((model) => element("p", {}, t("lineage.model", { name: model.name, count: model.matches }))),
  );
}
