import { element } from "../dom.js";
import { ExportHistory } from "./export-history.js";
import { VersionDiff } from "./version-diff.js";
import { VersionTags } from "./version-tags.js";

/** The part of a version's card with its tags, its changes and its export history. */
export class VersionDetails {
  element;
  #tags;
  #diff;
  #exports;

  /**
   * @param {string} path the project's API path
   * @param {string} name the version's name
   * @param {() => Promise<unknown>} reload called after the tags have changed
   */
  constructor(api, path, project, name, reload) {
    this.#tags = new VersionTags(api, path, name, project.permissions.includes("curate"), reload);
    this.#diff = new VersionDiff(api, path, name, project);
    this.#exports = new ExportHistory(api, path, name);
    const parts = [this.#tags, this.#diff, this.#exports];
    this.element = element("div", { class: "stack tight version-details" }, parts.map((part) => part.element));
  }

  /** @param {object[]} versions all of the project's versions, oldest first */
  show(version, versions) {
    const others = versions.filter((other) => other.id !== version.id);
    this.#tags.show(version, others);
    this.#diff.show(version, others);
    this.#exports.load();
  }
}
