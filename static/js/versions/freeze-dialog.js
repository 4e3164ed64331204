import { element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { checkbox, numberField } from "../settings/controls.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { importedSplits } from "./imported-splits.js";

const DEFAULT_RATIOS = { train: 0.8, validation: 0.1, test: 0.1 };
const SPLITS = Object.keys(DEFAULT_RATIOS);

/**
 * Freezes the settled tasks, or those among them that match a filter, as a version.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {{title: string, explanation: string, filter?: object}} subject
 * @returns {Promise<{version: any, outcome: string} | null>} null if the user cancelled
 */
export async function askToFreeze(page, { title, explanation, filter }) {
  const { api, path, project: { form: { fields: [main] } } } = page;
  const { versions } = await api.get(`${path}/versions`);
  // Groups keep their splits only if the ratios and the seed stay the same.
  const latest = versions.findLast((version) => !version.filter) ?? versions.at(-1);
  const { count, keeps } = await importedSplits(page, latest);
  const shares = SPLITS.map((split) => {
    const value = Number(((latest?.ratios ?? DEFAULT_RATIOS)[split] * 100).toFixed(6));
    return numberField(split, t(`freeze.${split}`), { min: 0, max: 100, step: "any", value });
  });
  const seed = { min: 0, max: Number.MAX_SAFE_INTEGER, value: latest?.seed ?? 0, hint: t("freeze.seed-hint") };
  const splitsHint = element("span", { class: "muted" }, t("freeze.keep-splits-hint", { count }));
  const content = [
    element("p", {}, explanation),
    count > 0 && checkbox("keep_splits", element("span", {}, t("freeze.keep-splits"), " ", splitsHint), keeps),
    (main.type !== "audio" || main.list) && checkbox("tie_rewordings", t("freeze.tie-rewordings")),
    element("div", { class: "columns small-fields" }, shares),
    numberField("seed", t("freeze.seed"), seed),
  ];
  const percentages = () => shares.map((share) => share.querySelector("input").valueAsNumber);
  async function submit(form) {
    const data = new FormData(form);
    const ratios = Object.fromEntries(SPLITS.map((split) => [split, Number(data.get(split)) / 100]));
    const options = { keep_splits: data.has("keep_splits"), tie_rewordings: data.has("tie_rewordings") };
    const version = await api.post(`${path}/versions`, { ratios, seed: Number(data.get("seed")), filter, ...options });
    const values = { name: version.name, count: version.examples };
    const isNew = !versions.some(({ id }) => id === version.id);
    return { version, outcome: isNew ? t("freeze.done", values) : t("freeze.unchanged", values) };
  }
  const check = () => checkShares(percentages());
  return openFormDialog({ title, content, action: t("freeze.submit"), check, submit, fields: { ratios: "train" } });
}

function checkShares(shares) {
  const total = shares.reduce((sum, share) => sum + share, 0);
  if (Math.abs(total - 100) > 1e-6) return ["train", t("freeze.wrong-total", { total })];
  return shares[0] > 0 ? null : ["train", t("freeze.no-train")];
}
