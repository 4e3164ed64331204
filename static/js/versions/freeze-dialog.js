import { byId } from "../dom.js";
import { t } from "../i18n/messages.js";
import { FormDialog } from "../ui/form-dialog.js";
import { showToast } from "../ui/toast.js";

const SPLITS = ["train", "validation", "test"];

/**
 * The dialog that freezes all settled tasks.
 *
 * @param {() => string[]} listedNames the versions that the page lists
 */
export function freezeDialog({ api, path }, listedNames, reload) {
  async function submit(form) {
    const ratios = Object.fromEntries(SPLITS.map((split) => [split, form.number(split) / 100]));
    // The live feed may list the new version before the response arrives.
    const known = listedNames();
    const { name, examples: count } = await api.post(`${path}/versions`, { ratios, seed: form.number("seed") });
    showToast(known.includes(name) ? t("freeze.unchanged", { name }) : t("freeze.done", { name, count }));
    await reload();
  }

  const check = () => checkShares(SPLITS.map((split) => byId(split).valueAsNumber));
  return new FormDialog(byId("freeze-dialog"), { submit, check, fields: { ratios: "train" } });
}

/** Checks the percentages of train, validation and test, for `Form`. */
export function checkShares(shares) {
  const total = shares.reduce((sum, share) => sum + share, 0);
  if (Math.abs(total - 100) > 1e-6) return ["train", t("freeze.wrong-total", { total })];
  return shares[0] > 0 ? null : ["train", t("freeze.no-train")];
}
