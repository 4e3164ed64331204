import { actionButton, element, flexRow } from "../dom.js";
import { t } from "../i18n/messages.js";
import { openDialog } from "../ui/dialog.js";
import { Notice } from "../ui/notice.js";
import { showToast } from "../ui/toast.js";
import { askBeforeClosing } from "../ui/unsaved.js";
import { CutSlider } from "./cut-slider.js";
import { Recording } from "./recording.js";
import { pauseAllSounds } from "./sound.js";

/**
 * Lets the user move the cut at the start or the end of a task's chunk, after explaining what that does.
 *
 * @param {{id: number, audio: string, peaks: string, chunk: {duration: number}}} task
 * @returns {Promise<boolean>} whether the cut was moved, which replaces the task. A proposal counts as false.
 */
export async function editCut(api, project, task) {
  pauseAllSounds();
  try {
    const context = await api.get(`/tasks/${task.id}/context`);
    const chunks = [context.before, { ...task, duration: task.chunk.duration }, context.after];
    const [before, current, after] = chunks.map((chunk) => chunk?.audio && new Recording(api, chunk));
    const edges = [
      before && { name: "start", pair: [before, current], ...cutAt(context.before, "end_sample") },
      after && { name: "end", pair: [current, after], ...cutAt(context.after, "start_sample") },
    ].filter(Boolean);
    if (edges.length === 0) throw new Error(t("cut.no-neighbours"));
    await Promise.all([before, current, after].map((recording) => recording?.loadPeaks()));
    return await new CutDialog(api, project, task, edges).outcome;
  } catch (error) {
    showToast(error.message);
    return false;
  }
}

function cutAt(neighbour, field) {
  return { sample: neighbour[field], sampleRate: neighbour.sample_rate };
}

class CutDialog {
  /** Resolves when the dialog has closed. */
  outcome;
  #api;
  #project;
  #task;
  #edge;
  #slider;
  #dialog;
  #notice = new Notice();
  #warning = element("p", { class: "notice warn", role: "status", hidden: true });
  #submitButton = element("button", { class: "button primary" }, t("cut.submit"));
  #request = null;

  constructor(api, project, task, edges) {
    this.#api = api;
    this.#project = project;
    this.#task = task;
    this.#slider = new CutSlider({ onChange: () => this.#update(), onError: (error) => this.#notice.showError(error) });
    const cancel = actionButton("button quiet", t("common.cancel"), () => this.#dialog.close());
    const form = element(
      "form",
      { class: "stack", on: { submit: (event) => this.#submit(event) } },
      element(
        "div",
        { class: "row", role: "radiogroup", "aria-label": t("cut.edge") },
        edges.map((edge) => this.#edgeOption(edge, edge === edges.at(-1))),
      ),
      this.#slider.element,
      consequences(project),
      this.#warning,
      this.#notice.element,
      flexRow(this.#submitButton, cancel),
    );
    this.#dialog = openDialog(t("cut.title"), form);
    this.#dialog.classList.add("cut-dialog");
    askBeforeClosing(this.#dialog, () => this.#slider.shift !== 0 && this.#request === null);
    this.#choose(edges.at(-1));
    this.#slider.focus();
    this.outcome = new Promise((resolve) => this.#dialog.addEventListener("close", () => resolve(this.#finish())));
  }

  #edgeOption(edge, checked) {
    const radio = element("input", { type: "radio", name: "edge", checked, on: { change: () => this.#choose(edge) } });
    return element("label", { class: "check" }, radio, edge.name === "start" ? t("cut.start") : t("cut.end"));
  }

  #choose(edge) {
    this.#edge = edge;
    this.#slider.show(...edge.pair);
  }

  #update() {
    const { max } = this.#project.chunking;
    const { shift, durations } = this.#slider;
    this.#submitButton.disabled = shift === 0 || this.#request !== null;
    this.#warning.hidden = shift === 0 || Math.max(...durations) <= max;
    this.#warning.textContent = t("cut.too-long", { max });
  }

  async #submit(event) {
    event.preventDefault();
    const { name, sample, sampleRate } = this.#edge;
    const draft = { edge: name, sample: sample + Math.round(this.#slider.shift * sampleRate) };
    this.#request = this.#api.post(`/tasks/${this.#task.id}/cut`, draft);
    this.#update();
    try {
      await this.#request;
      this.#dialog.close();
    } catch (error) {
      this.#request = null;
      this.#update();
      this.#notice.showError(error);
    }
  }

  /** Waits for a request that is still running, because closing the dialog does not stop the move. */
  async #finish() {
    this.#slider.stop();
    if (this.#request === null) return false;
    const { moved } = await this.#request;
    showToast(moved ? t("cut.moved") : t("cut.proposed"));
    return moved;
  }
}

function consequences(project) {
  const sentences = [t("cut.consequence.tasks"), t("cut.consequence.answers"), t("cut.consequence.versions")];
  if (!project.permissions.includes("adjudicate")) sentences.push(t("cut.consequence.proposal"));
  return element(
    "section",
    { class: "cut-consequences" },
    element("h3", {}, t("cut.consequences")),
    element("ul", {}, sentences.map((sentence) => element("li", {}, sentence))),
  );
}
