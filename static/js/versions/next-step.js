import { byId, element, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { MIN_EXAMPLES } from "../report/checks.js";
import { showHeadline } from "../ui/headline.js";
import { busyButton } from "../ui/row-action.js";
import { isActive, verdictOfVersion } from "./verdict.js";

/**
 * Says whether the latest version is fit to train on, and offers the step that follows.
 *
 * @param {object} state
 * @param {object} [state.latest] the latest version, with its `jobs` and its `row`
 * @param {number} state.settled the number of settled tasks
 * @param {{open: () => void} | null} state.dialog freezes a version; null if the user may not
 */
export function showNextStep({ api, path, project }, { latest, jobs, row, settled, dialog }) {
  const freeze = dialog && { text: t("freeze.open"), run: () => dialog.open() };
  if (latest === undefined) {
    const sequel = settled > 0 ? t("versions.ready-to-freeze", { count: settled }) : t("versions.nothing-settled");
    showHeadline(byId("headline"), t("versions.none"), sequel);
    return showSteps([settled > 0 ? freeze : { text: t("versions.see-progress"), href: pageURL(project, "progress") }]);
  }
  const { name } = latest;
  const reports = jobs.filter((job) => job.kind === "measure");
  const report = reports.find((job) => job.state === "done" && job.verdict);
  const exported = jobs.find((job) => job.kind === "export" && job.state === "done" && job.verdict);
  const verdict = verdictOfVersion(jobs, latest);
  const state = verdict === "unmeasured" && reports.some(isActive) ? "measuring" : verdict;
  const hasNoFindings = ["pass", "small", "skipped", "unchecked"].includes(state);
  const sequel = [t(`fitness-sequel.${state}`, { minimum: MIN_EXAMPLES })];
  if (hasNoFindings && project.kind === "transcription") sequel.push(t("report.gap.transcripts"));
  showHeadline(byId("headline"), t(`fitness.${state}`, { name }), sequel.join(" "));

  const mayMeasure = dialog !== null && !reports.some(isActive);
  const measure = mayMeasure && { text: t("versions.check", { name }), run: () => row.measure() };
  const reportURL = pageURL(project, "report", { version: name });
  const read = (report || verdict === "fail") && { text: t("versions.read-report", { name }), href: reportURL };
  const download = exported && {
    text: t("versions.download", { name, format: exported.format }),
    href: api.url(`${path}/versions/${name}/archives/${exported.export_name}`),
    download: true,
  };
  const startExport = dialog && { text: t("versions.export", { name }), run: () => row.focusExportForm() };
  showSteps([hasNoFindings ? download || startExport || read : read || measure, freeze], {
    hasPrimary: state !== "measuring",
  });
}

/** Shows the steps that apply as buttons. A step has a `text`, and either `run` or the attributes of a link. */
function showSteps(candidates, { hasPrimary = true } = {}) {
  const steps = candidates.filter(Boolean);
  renderIfChanged(byId("next-step"), [steps, hasPrimary], () =>
    steps.map(({ text, run, ...link }, index) => {
      const look = { class: index === 0 && hasPrimary ? "button primary" : "button", "aria-label": text };
      if (!run) return element("a", { ...look, ...link, "aria-describedby": "blindness" }, text);
      return busyButton(look.class, text, run, look);
    }),
  );
}
