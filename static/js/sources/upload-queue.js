import { byId, element } from "../dom.js";
import { formatBytes, formatPercent } from "../i18n/format.js";
import { TusUpload } from "./tus-upload.js";

const DETAILS = ["group", "language", "licence", "consent"];
const MAX_CONCURRENT_UPLOADS = 2;

/** Uploads dropped or selected files a few at a time, with progress and errors for each file. */
export class UploadQueue {
  #api;
  #path;
  #onUpload;
  #waiting = [];
  #running = 0;
  #list = byId("uploads");

  /** @param {() => void} onUpload called after each successful upload */
  constructor(api, path, onUpload) {
    this.#api = api;
    this.#path = path;
    this.#onUpload = onUpload;
    const drop = byId("drop");
    byId("upload-form").addEventListener("submit", (event) => event.preventDefault());
    byId("files").addEventListener("change", (event) => {
      this.#add(event.target.files);
      event.target.value = "";
    });
    drop.addEventListener("dragover", (event) => {
      event.preventDefault();
      drop.classList.add("over");
    });
    drop.addEventListener("dragleave", (event) => {
      if (!drop.contains(event.relatedTarget)) drop.classList.remove("over");
    });
    drop.addEventListener("drop", (event) => {
      event.preventDefault();
      drop.classList.remove("over");
      this.#add(event.dataTransfer.files);
    });
    addEventListener("beforeunload", (event) => {
      if (this.#running > 0) event.preventDefault();
    });
  }

  #add(files) {
    const details = Object.fromEntries(DETAILS.map((name) => [name, byId(name).value.trim()]));
    for (const file of files) this.#waiting.push(this.#entry(file, details));
    this.#startWaiting();
  }

  #entry(file, details) {
    const status = element("span", { class: "small muted" }, "waiting");
    const bar = element("progress", { max: 1, value: 0, "aria-label": `Upload of ${file.name}` });
    const problem = element("div", { role: "alert" });
    const item = element(
      "li",
      {},
      element("div", { class: "row apart" }, element("span", {}, `${file.name}, ${formatBytes(file.size)}`), status),
      bar,
      problem,
    );
    this.#list.append(item);
    return { file, details, status, bar, problem };
  }

  #startWaiting() {
    while (this.#running < MAX_CONCURRENT_UPLOADS && this.#waiting.length > 0) this.#send(this.#waiting.shift());
  }

  async #send(entry) {
    this.#running += 1;
    entry.problem.replaceChildren();
    try {
      await this.#upload(entry).send();
      entry.bar.value = 1;
      entry.status.textContent = "uploaded";
      this.#onUpload();
    } catch (error) {
      entry.status.textContent = "not uploaded";
      entry.bar.value = 0;
      this.#showError(entry, error);
    }
    this.#running -= 1;
    this.#startWaiting();
  }

  #showError(entry, error) {
    const retry = () => {
      this.#waiting.push(entry);
      this.#startWaiting();
    };
    entry.problem.replaceChildren(
      element(
        "div",
        { class: "row" },
        element("p", { class: "failure small" }, error.message),
        error.isTemporary &&
          element("button", { class: "button small", type: "button", on: { click: retry } }, "Try again"),
      ),
    );
  }

  #upload({ file, details, bar, status }) {
    const metadata = Object.fromEntries(Object.entries(details).filter(([, value]) => value !== ""));
    return new TusUpload(this.#api.url(`${this.#path}/uploads`), file, metadata, {
      onProgress: (fraction) => {
        bar.value = fraction;
        status.textContent = fraction < 1 ? formatPercent(fraction) : "being stored";
      },
      onWaiting: () => (status.textContent = "connection lost; trying again"),
      onLoggedOut: () => this.#api.loggedOut(),
    });
  }
}
