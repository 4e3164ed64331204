// The result of spot checks, as this page and the quality page show it.

import { formatCount, formatRate } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { table } from "../ui/table.js";

const ORIGINS = ["quorum", "expert", "prediction"];

/** The finding, and how certain it is. `total` is that of `GET /projects/:project/spot-checks`. */
export function describeErrorRate({ checked, errors, rate, low, high }) {
  return [
    t("spot-checks.rate", { rate: formatRate(rate) }),
    t("spot-checks.interval", { errors, count: checked, low: formatRate(low), high: formatRate(high) }),
  ];
}

/** The error rates by where the checked labels came from. */
export function originTable(byOrigin) {
  const rows = ORIGINS.filter((origin) => origin in byOrigin).map((origin) => {
    const { checked, errors, rate, low, high } = byOrigin[origin];
    const interval = t("spot-checks.range", { low: formatRate(low), high: formatRate(high) });
    return [t(`spot-checks.origin.${origin}`), formatCount(checked), formatCount(errors), formatRate(rate), interval];
  });
  const headers = ["origin", "checked", "errors", "rate", "interval"].map((name) => t(`spot-checks.column.${name}`));
  return table(t("spot-checks.by-origin"), headers, rows, [1, 2, 3, 4]);
}
