import { nullOn } from "../api.js";
import { byId, element, renderIfChanged } from "../dom.js";
import { formatDate, formatList } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { COPY_CHECKS, isAlarm, LABEL_CHECKS, verdictsOf } from "../report/checks.js";
import { progressOf, reportBody, reportSummary, showVerdict } from "../report/report-view.js";
import { confirmed } from "../ui/confirm.js";
import { dropZone } from "../ui/drop-zone.js";
import { showHeadline } from "../ui/headline.js";
import { busyButton } from "../ui/row-action.js";
import { fileNames, loadReport, showChecks } from "./check-list.js";
import { cleanedSection, doubtedSection } from "./outcomes.js";
import { guessSplit, isSettingsFile, isTable, setupForm } from "./setup.js";

const BUSY_INTERVAL_MS = 500;

/** The data check in the address, or the start of a new one. */
export class CheckView {
  #api;
  #notice;
  #id = new URLSearchParams(location.search).get("id");
  /** @type {import("../report/checks.js").Report | null} */
  #report = null;
  #timer = 0;
  /** Files that are dropped during an upload wait for it. */
  #uploads = Promise.resolve();

  /**
   * @param {any} api
   * @param {import("../ui/notice.js").Notice} notice
   */
  constructor(api, notice) {
    this.#api = api;
    this.#notice = notice;
    addEventListener("popstate", () => {
      if (new URLSearchParams(location.search).get("id") !== this.#id) location.reload();
    });
  }

  get #path() {
    return `/data-checks/${encodeURIComponent(this.#id ?? "")}`;
  }

  async load() {
    clearTimeout(this.#timer);
    try {
      if (this.#id === null) return await this.#showStart();
      await this.#show(await this.#api.get(this.#path));
    } catch (error) {
      this.#notice.showError(error, /** @type {any} */ (() => location.reload()));
      if (/** @type {any} */ (error).status !== 404 || this.#id === null) return;
      this.#id = null;
      await this.load();
    }
  }

  async #showStart() {
    for (const id of ["subject", "outcomes", "setup", "report", "keeping"]) byId(id).hidden = true;
    showHeadline(byId("headline"), t("check.title"));
    renderIfChanged(byId("status"), "start", () => element("p", { class: "lead" }, t("check.purpose")));
    this.#showDropZone("start");
    await showChecks(this.#api);
  }

  /** @param {"start" | "more" | null} purpose */
  #showDropZone(purpose) {
    byId("drop").hidden = purpose === null;
    renderIfChanged(byId("drop"), purpose, () => {
      if (purpose === null) return [];
      /** @param {File[]} files */
      const onFiles = (files) => (this.#uploads = this.#uploads.then(() => this.#upload(files)));
      const title = t(`check.drop.${purpose}`);
      const zone = dropZone({ title, hint: t("check.drop-hint"), button: t("check.choose"), onFiles });
      if (purpose === "more") zone.querySelector("button")?.classList.remove("primary");
      return [zone, element("p", { class: "hint", hidden: purpose === "more" }, t("check.privacy"))];
    });
  }

  /** @param {File[]} files */
  async #upload(files) {
    clearTimeout(this.#timer);
    this.#notice.clear();
    scrollTo(0, 0);
    const failures = [];
    const added = [];
    try {
      const isNew = this.#id === null;
      if (isNew) this.#id = String((await this.#api.post("/data-checks")).id);
      const known = isNew ? 0 : (await this.#api.get(this.#path)).files.length;
      // The server takes lists of words only once it has the settings that may name them.
      for (const file of [...files].sort((a, b) => Number(isSettingsFile(b.name)) - Number(isSettingsFile(a.name)))) {
        const text = t("check.uploading", { name: file.name });
        /** @param {number} share */
        const show = (share) => renderIfChanged(byId("status"), [text, share], () => progressOf(text, share));
        show(0);
        try {
          const url = `${this.#path}/files?filename=${encodeURIComponent(file.name)}`;
          // An archive adds several files.
          for (const { name } of (await this.#api.upload(url, file, show)).files.slice(known + added.length)) {
            added.push({ name, split: guessSplit(name) ?? "train" });
          }
        } catch (error) {
          failures.push(t("check.refused", { name: file.name, reason: /** @type {Error} */ (error).message }));
        }
      }
      if (isNew && added.length === 0) {
        await this.#api.deleteIfPresent(this.#path);
        this.#id = null;
      } else if (isNew) {
        history.pushState(null, "", `/check?id=${this.#id}`);
      }
      if (added.length > 0) await this.#runWith(added);
    } catch (error) {
      failures.push(/** @type {Error} */ (error).message);
    }
    if (failures.length > 0) this.#notice.show("bad", failures.join(" "));
    await this.load();
  }

  /** @param {{name: string, split: string}[]} added the new files. The newest settings file is the one that counts. */
  async #runWith(added) {
    const check = await this.#api.get(this.#path);
    const settings = check.settings ?? { files: [], drop_empty: true, unify_labels: true };
    const files = [...settings.files, ...added.filter(({ name }) => isTable(name))];
    const settingsFile = check.files.map((/** @type {any} */ { name }) => name).filter(isSettingsFile).at(-1);
    if (files.length > 0) await this.#run({ ...settings, files, settings_file: settingsFile });
  }

  /** @param {object} settings */
  async #run(settings) {
    const check = await this.#api.post(`${this.#path}/runs`, settings);
    scrollTo(0, 0);
    await this.#show(check);
  }

  /** @param {any} check */
  async #show(check) {
    clearTimeout(this.#timer);
    const { state, outcome, project } = check;
    byId("earlier").hidden = true;
    byId("subject").hidden = false;
    const unread = check.unread.length > 0 ? ` · ${t("check.unread", { names: formatList(check.unread) })}` : "";
    byId("subject").textContent = fileNames(check.files) + unread;
    if (!outcome) this.#report = null;
    else this.#report ??= await this.#showReport(check);
    const report = this.#report;
    if (report) {
      showVerdict(byId("headline"), report);
      renderIfChanged(byId("status"), ["report", check.settings], () => reportSummary(report, "files"));
      await this.#showOutcomes(check);
    } else {
      this.#showState(check);
    }
    byId("report").hidden = byId("outcomes").hidden = !report;
    const hasTable = check.files.some((/** @type {File} */ { name }) => isTable(name));
    byId("setup").hidden = state === "checking" || project !== null || !hasTable;
    renderIfChanged(byId("setup"), [check.files, check.settings, state], () =>
      setupForm(check, report, (settings) => this.#run(settings)),
    );
    this.#showDropZone(project === null ? "more" : null);
    this.#showKeeping(check);
    if (state === "checking" || state === "correcting") this.#timer = setTimeout(() => this.load(), BUSY_INTERVAL_MS);
  }

  /** @param {any} check one without a report */
  #showState({ state, progress, failure }) {
    showHeadline(byId("headline"), t(`check.state.${state}`));
    renderIfChanged(byId("status"), [state, progress, failure], () => {
      if (state === "checking") return progressOf(t(progress === null ? "check.waiting" : "check.running"), progress);
      return failure ? element("p", { class: "error", role: "alert" }, failure) : [];
    });
  }

  /** @param {any} check */
  async #showReport({ id: check, outcome, settings }) {
    const results = `${this.#path}/results`;
    const [report, findings] = await Promise.all([loadReport(this.#api, check), this.#api.get(`${results}/findings.json`)]);
    /** @type {(name: string, text: string) => HTMLElement} */
    const link = (name, text) => element("a", { href: this.#api.url(`${results}/${name}`), download: true }, text);
    const files = new Set(report.inputs.flatMap((/** @type {any} */ input) => input.files));
    const body = reportBody(report, findings, {
      locate: ({ file, row }) =>
        files.size > 0 ? t("check.file-row", { file: String(file), row }) : t("check.row", { row }),
      numbering: t("check.numbering"),
      actions: ({ id, verdict }, rows) => {
        const list = rows && link(`rows/${id}.csv`, t("check.flagged-rows", { count: rows.rows }));
        const isMended = (id === "stats.text" && settings.drop_empty && rows && outcome.cleaned?.dropped > 0) ||
          (id === "integrity.values" && outcome.cleaned?.relabeled > 0);
        const step = LABEL_CHECKS.includes(id) ? outcome.doubted_tasks > 0 && "doubted"
          : (isMended || COPY_CHECKS.test(id)) && isAlarm(verdict) && outcome.cleaned && "cleaned";
        if (!step) return { main: list };
        return { main: element("a", { class: "button", href: `#${step}` }, t(`check.step.${step}`)), more: list };
      },
    });
    const copies = [link("report.html", t("report.save-page")), link("report.json", t("report.save-json"))];
    byId("report").replaceChildren(...body, element("p", { class: "row" }, copies));
    return report;
  }

  /** @param {any} check */
  async #showOutcomes(check) {
    const counts = check.project && (await this.#api.get(`/projects/${check.project}/counts`).catch(nullOn(404)));
    const onChange = () => this.load();
    const context = { api: this.#api, path: this.#path, onChange };
    const hasModel = (verdictsOf(this.#report?.checks ?? [])["labels.errors"] ?? "skipped") !== "skipped";
    renderIfChanged(byId("outcomes"), [check, counts?.tasks], () => {
      const cleaned = element("div", { id: "cleaned" }, cleanedSection(context, check));
      const doubted = element("div", { id: "doubted" }, doubtedSection(context, check, counts?.tasks, hasModel));
      return counts && check.corrected?.settled !== counts.tasks.settled ? [doubted, cleaned] : [cleaned, doubted];
    });
    if (!counts || byId("outcomes").nextElementSibling === byId("report")) return;
    // Once people have the rows, their corrections come before the report.
    byId("report").before(byId("outcomes"));
    byId("status").append(element("p", { class: "muted" }, t("check.before-corrections")));
    for (const link of document.querySelectorAll("[href='#doubted']")) link.textContent = t("check.step.sent");
    scrollTo(0, 0);
  }

  /** @param {any} check */
  #showKeeping({ expires_at: expiry, project }) {
    const text = expiry ? t("check.expires", { date: formatDate(expiry) }) : t("check.kept-with-project");
    const remove = async () => {
      const consequences = [t("check.delete.text"), ...(project ? [t("check.delete.project")] : [])];
      if (!(await confirmed(t("check.delete.title"), consequences, t("check.delete")))) return;
      await this.#api.deleteIfPresent(this.#path);
      location.assign("/check");
    };
    byId("keeping").hidden = false;
    renderIfChanged(byId("keeping"), text, () => [
      element("a", { class: "button", href: "/check" }, t("check.another")),
      busyButton("button danger", t("check.delete"), remove),
      element("p", { class: "muted" }, text),
    ]);
  }
}
