import { element } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { field } from "../settings/controls.js";
import { confirmByName } from "../settings/lifecycle.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { busyButton } from "../ui/row-action.js";
import { table } from "../ui/table.js";
import { showToast } from "../ui/toast.js";

/** The archived and the deleted projects, below the list of active ones, with the way back for each. */
export class InactiveProjects {
  #api;
  #container;
  #onChange;

  /** @param {() => Promise<void>} onChange called when a project has become active again */
  constructor(api, container, onChange) {
    this.#api = api;
    this.#container = container;
    this.#onChange = onChange;
  }

  async load() {
    const [archived, deleted] = await Promise.all(
      ["/projects?state=archived", "/deleted-projects"].map(async (path) => (await this.#api.get(path)).projects),
    );
    // Annotators have nothing to open in an archived project.
    const readable = archived.filter((project) => mayOpen(project, "progress"));
    const archivedRows = readable.map((project) => this.#archivedRow(project));
    const deletedRows = deleted.map((project) => this.#deletedRow(project));
    this.#container.replaceChildren(
      ...list(t("lifecycle.archived-projects"), t("lifecycle.archived-on"), archivedRows),
      ...list(t("lifecycle.deleted-projects"), t("lifecycle.restorable-until"), deletedRows),
    );
    this.#container.hidden = readable.length + deleted.length === 0;
    this.#offerUndo(deleted);
  }

  /** The settings page names the project that it has just deleted in the address. */
  #offerUndo(deleted) {
    const id = new URLSearchParams(location.search).get("deleted");
    if (id === null) return;
    history.replaceState(null, "", location.pathname);
    const project = deleted.find((one) => String(one.id) === id);
    if (!project) return;
    const text = t("lifecycle.deleted", { name: project.name, date: formatDate(project.restorable_until) });
    showToast(text, { undo: () => this.#change(() => this.#restore(project)) });
  }

  #archivedRow(project) {
    const unarchive = () => this.#api.put(`/projects/${project.id}/archival`, { archived: false });
    return [
      element("a", { href: pageURL(project, "progress") }, element("bdi", {}, project.name)),
      formatDate(project.archived_at),
      project.permissions.includes("curate") && this.#button(t("lifecycle.unarchive"), project, unarchive),
    ];
  }

  #deletedRow(project) {
    return [
      element("bdi", {}, project.name),
      formatDate(project.restorable_until),
      [
        this.#button(t("lifecycle.restore"), project, () => this.#restore(project)),
        this.#button(t("lifecycle.purge"), project, () => this.#purge(project), "danger"),
      ],
    ];
  }

  #button(action, { name }, perform, tone = "") {
    const label = t("lifecycle.action-on", { action, name });
    return busyButton(`button quiet ${tone}`, action, () => this.#change(perform), { "aria-label": label });
  }

  async #change(perform) {
    await perform();
    await Promise.all([this.load(), this.#onChange()]);
  }

  async #restore({ id, name }) {
    const restore = (body) => this.#api.post(`/deleted-projects/${id}/restoration`, body);
    const restored = await restore({}).catch((error) => {
      if (error.status !== 409) throw error;
      return openFormDialog({
        title: t("lifecycle.restore-title", { name }),
        content: [
          element("p", {}, error.message),
          field("name", t("settings.name"), { value: name, maxlength: 100, dir: "auto", required: true }),
        ],
        action: t("lifecycle.restore"),
        submit: ({ elements }) => restore({ name: elements.name.value }),
      });
    });
    if (restored) showToast(t("lifecycle.restored", { name: restored.name }));
  }

  #purge({ id, name }) {
    const send = (typed) => this.#api.post(`/deleted-projects/${id}/purge`, { name: typed });
    return confirmByName(t("lifecycle.purge-title", { name }), t("lifecycle.purge-text"), t("lifecycle.purge"), send);
  }
}

function list(title, dateHeader, rows) {
  if (rows.length === 0) return [];
  const headers = [t("settings.name"), dateHeader, t("lifecycle.actions")];
  return [element("section", { class: "stack tight" }, element("h2", {}, title), table(title, headers, rows, [1, 2]))];
}
