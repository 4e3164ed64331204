import { actionButton, element, flexRow, saveFile, tightStack } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field, select } from "../ui/field.js";

const FORMATS = ["srt", "vtt", "txt"];
/** @type {Record<string, Record<string, string>>} the limits that each choice of lines asks for */
const LINES = {
  standard: {},
  short: { max_line_length: "32" },
  narrow: { max_line_length: "20" },
  long: { max_line_length: "60" },
  single: { max_lines: "1" },
};

/** The choice of a format and of the length of lines, which holds for every download of captions. */
export class CaptionDownloads {
  #page;
  #format = select("format", FORMATS.map((name) => [name, t(`speech.format.${name}`)]), "srt");
  #lines = select("lines", Object.keys(LINES).map((name) => [name, t(`speech.lines.${name}`)]), "standard");
  allButton = actionButton("button", t("speech.captions.download-all"), () => this.#save("caption-archive"));

  /**
   * @param {import("./state.js").Page} page
   * @param {() => void} onFormatChange
   */
  constructor(page, onFormatChange) {
    this.#page = page;
    this.#format.addEventListener("change", onFormatChange);
    const fields = [field(t("speech.captions.format"), this.#format), field(t("speech.captions.lines"), this.#lines)];
    const retention = element("p", { class: "caption" }, t("speech.captions.kept"));
    this.element = tightStack(flexRow(fields, this.allButton), retention);
    this.element.classList.add("caption-downloads");
  }

  /** @param {import("./state.js").CaptionFile} file */
  nameOf({ name }) {
    return name.replace(/srt$/, this.#format.value);
  }

  /** @param {import("./state.js").CaptionFile} file */
  download({ id }) {
    this.#save(`captions/${id}/file`);
  }

  /** @param {string} resource */
  #save(resource) {
    const query = new URLSearchParams({ format: this.#format.value, ...LINES[this.#lines.value] });
    saveFile(this.#page.api.url(`${this.#page.path}/${resource}?${query}`));
  }
}
