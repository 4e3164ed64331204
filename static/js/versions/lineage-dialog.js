import { actionButton, columns, element, tightStack } from "../dom.js";
import { formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { field, select } from "../ui/field.js";
import { buildForm } from "../ui/form.js";
import { exportEntry } from "./export-history.js";
import { SPLITS } from "./split-fields.js";

const KINDS = ["source", "group", "annotator", "example"];

/** Finds the versions and exports that contain a file, a group, a person's votes or an example. */
export function openLineageDialog({ api, path }) {
  const result = element("div", { class: "stack", id: "lineage", "aria-live": "polite" });
  const kind = select("kind", KINDS.map((each) => [each, t(`lineage.${each}`)]));
  const subject = field("", element("input", { name: "subject", dir: "auto", autocapitalize: "off", required: true }));
  const form = buildForm([columns(field(t("lineage.kind"), kind), subject)], {
    action: t("lineage.trace"),
    look: "primary",
    buttons: actionButton("button quiet", t("common.close"), () => dialog.close()),
    fields: Object.fromEntries(KINDS.map((each) => [each, "subject"])),
    async submit() {
      result.replaceChildren();
      const query = new URLSearchParams({ [kind.value]: form.text("subject") });
      const { sources, versions } = await api.get(`${path}/lineage?${query}`);
      result.replaceChildren(...sources.map(sourceLine), ...versions.toReversed().map(versionEntry));
      if (versions.length === 0) result.append(element("p", {}, t("lineage.no-version")));
    },
  });
  const showPrompt = () => {
    subject.querySelector("label").textContent = t(`lineage-prompt.${kind.value}`);
    result.replaceChildren();
  };
  kind.addEventListener("change", showPrompt);
  showPrompt();
  const dialog = openDialog(t("lineage.title"), element("p", { class: "muted" }, t("lineage.explanation")), form.element, result);
  dialog.classList.add("version-dialog");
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
