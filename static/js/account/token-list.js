import { byId, element } from "../dom.js";
import { formatDate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { confirmed } from "../ui/confirm.js";
import { FormDialog } from "../ui/form-dialog.js";
import { actionsHeader, rowAction } from "../ui/row-action.js";
import { secretNotice } from "../ui/secret-notice.js";
import { tableOr } from "../ui/table.js";

/** The user's API tokens, and the dialog that creates one. */
export class TokenList {
  #api;
  /** The names of the user's projects by id, once they are loaded. */
  #projects = null;

  constructor(api) {
    this.#api = api;
  }

  async load() {
    if (this.#projects === null) this.#enableDialog((await this.#api.get("/projects")).projects);
    const { tokens } = await this.#api.get("/tokens");
    const headers = ["login.name", "tokens.scopes", "frame.project", "people.created", "people.expires"].map((key) => t(key));
    const rows = tokens.map((token) => this.#row(token));
    byId("tokens").replaceChildren(tableOr(t("tokens.none"), t("tokens.list"), [...headers, actionsHeader()], rows, [5]));
  }

  /** Without the projects, a new token could only be for all of them. */
  #enableDialog(projects) {
    this.#projects = new Map(projects.map(({ id, name }) => [id, name]));
    byId("token-project").append(...projects.map(({ id, name }) => element("option", { value: id }, name)));
    const dialog = new FormDialog(byId("token-dialog"), {
      check: () => (chosenScopes().length > 0 ? null : ["scopes", t("tokens.no-scope")]),
      submit: (form) => this.#create(form),
    });
    byId("new-token").addEventListener("click", () => dialog.open());
    byId("new-token").disabled = false;
  }

  async #create(form) {
    const { token } = await this.#api.post("/tokens", {
      name: form.text("name"),
      scopes: chosenScopes(),
      days: form.number("days"),
      project: form.text("project") === "" ? null : form.number("project"),
    });
    byId("created-token").replaceChildren(secretNotice(t("tokens.store-it"), token));
    await this.load();
  }

  #row(token) {
    const { name, project } = token;
    return [
      element("bdi", {}, name),
      element("code", {}, token.scopes.join(", ")),
      project === null ? t("tokens.all-projects") : element("bdi", {}, this.#projects.get(project) ?? `#${project}`),
      formatDate(token.created_at),
      Date.parse(token.expires_at) <= this.#api.now ? t("tokens.expired") : formatDate(token.expires_at),
      rowAction(t("people.revoke"), t("tokens.revoke-named", { name }), () => this.#revoke(token)),
    ];
  }

  async #revoke({ id, name }) {
    if (!(await confirmed(t("tokens.revoke-title", { name }), [t("tokens.revoke-text")], t("people.revoke")))) return;
    await this.#api.deleteIfPresent(`/tokens/${id}`);
    byId("created-token").replaceChildren();
    await this.load();
    byId("tokens-title").focus();
  }
}

function chosenScopes() {
  return new FormData(byId("token-form")).getAll("scopes");
}
