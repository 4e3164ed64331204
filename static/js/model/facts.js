// The sections that state what a model has cost and how it is connected.

import { element, flexRow } from "../dom.js";
import { formatCount, formatDuration, formatMoney } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { busyButton } from "../ui/row-action.js";
import { isLocal } from "./local-models.js";

/** What all runs have used, against the spending limit. */
export function costSection({ model, usage }) {
  if (model === null || usage.requests === 0) return [];
  const money = (amount) => formatMoney(amount, model.prices.currency);
  const limit = model.limits.spending;
  const isPriced = usage.cost > 0 || Object.values(model.prices).some((price) => price > 0);
  const title = limit === null ? "model.cost.spent" : "model.cost.spent-of";
  const values = { cost: money(usage.cost), limit: money(limit ?? 0) };
  const bar = { class: "readable", value: usage.cost, max: limit, "aria-labelledby": "cost-title" };
  return [
    element("h2", { id: "cost-title" }, isPriced ? t(title, values) : t("model.cost.title")),
    limit > 0 && element("progress", bar),
    facts("figures", [
      [t("model.cost.requests"), formatCount(usage.requests)],
      usage.audio_seconds > 0 && [t("model.cost.audio"), formatDuration(usage.audio_seconds)],
      usage.input_tokens > 0 && [t("model.cost.input"), formatCount(usage.input_tokens)],
      usage.output_tokens > 0 && [t("model.cost.output"), formatCount(usage.output_tokens)],
    ]),
    element("p", { class: "hint" }, isPriced ? t("model.cost.own-calculation") : t("model.cost.no-prices")),
  ].filter(Boolean);
}

/** @param {import("./actions.js").ModelActions | null} actions null if the user may only look */
export function connectionSection(model, actions) {
  if (model === null) return [];
  const verbatim = (text) => element("bdi", {}, text);
  const key = model.has_key ? t("model.connection.key-stored") : t("model.connection.no-key");
  const buttons = actions && [
    busyButton("button", t("model.edit"), () => actions.edit()),
    busyButton("button quiet danger", t("model.disconnect"), () => actions.disconnect()),
  ];
  return [
    element("h2", { id: "connection-title" }, t("model.connection.title")),
    facts("settings", [
      !isLocal(model) && [t("model.form.api"), t(`model.api.${model.api}`)],
      [t("model.form.url"), isLocal(model) ? t("model.local.place") : verbatim(model.url)],
      [t("model.form.name"), verbatim(model.name)],
      model.version !== null && [t("model.form.version"), verbatim(model.version)],
      !isLocal(model) &&
        [t("model.form.key"), model.key_variable ? t("model.connection.variable", { name: model.key_variable }) : key],
    ]),
    buttons && flexRow(buttons),
  ].filter(Boolean);
}

function facts(layout, entries) {
  const entry = ([term, value]) => element("div", {}, element("dt", {}, term), element("dd", {}, value));
  return element("dl", { class: `model-${layout}` }, entries.filter(Boolean).map(entry));
}
