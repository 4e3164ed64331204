import { byId, element } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { actionsHeader, rowAction } from "../ui/row-action.js";
import { tableOr } from "../ui/table.js";
import { providerButton } from "./provider.js";

/** The OpenID Connect identities linked to the account. Hidden when there are none and no provider is configured. */
export class Identities {
  #api;
  #button;

  constructor(api, notice) {
    this.#api = api;
    this.#button = providerButton(byId("connect"), api, {
      request: () => ({ connect: true }),
      onError: (error) => notice.showError(error),
    });
  }

  /** @param {object} loginMethods the response of `GET /login` */
  async load({ provider }) {
    const identities = await this.#refresh();
    byId("logins").hidden = provider === null && identities.length === 0;
    this.#button.show(provider && t("account.connect", { provider }));
  }

  async #refresh() {
    const { identities } = await this.#api.get("/identities");
    const headers = [t("account.provider"), t("account.connected"), actionsHeader()];
    const rows = identities.map((identity) => this.#row(identity));
    byId("identities").replaceChildren(tableOr(t("account.no-identities"), t("account.identities"), headers, rows, [2]));
    return identities;
  }

  #row({ id, issuer, connected_at: time }) {
    const disconnect = rowAction(t("account.disconnect"), t("account.disconnect-from", { issuer }), async () => {
      await this.#api.delete(`/identities/${id}`);
      await this.#refresh();
      byId("logins-title").focus();
    });
    return [element("bdi", {}, issuer), formatDateTime(time), disconnect];
  }
}
