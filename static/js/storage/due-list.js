import { byId, element, renderIfChanged } from "../dom.js";
import { table } from "../ui/table.js";

const ERASED_CONTENT = { media: "the recording (texts and labels are kept)", draft: "the failed file" };

/** The files that the retention rules will erase next. */
export class DueList {
  #api;
  #path;

  constructor(api, path) {
    this.#api = api;
    this.#path = path;
  }

  async load() {
    const { expired } = await this.#api.get(`${this.#path}/storage/retention`);
    renderIfChanged(byId("due"), expired, () =>
      expired.length === 0
        ? element("p", { class: "muted" }, "Nothing is due to be erased.")
        : table(["File", "To be erased"], expired.map(({ filename, erases }) => [filename, ERASED_CONTENT[erases]])),
    );
  }
}
