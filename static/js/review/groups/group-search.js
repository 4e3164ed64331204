import { kindOf } from "../../answers/kinds.js";
import { shapeOf } from "../../answers/shapes.js";
import { element } from "../../dom.js";
import { t } from "../../i18n/messages.js";
import { field, select } from "../../ui/field.js";
import { openFormDialog } from "../../ui/form-dialog.js";

/** The least likeness of two texts for each choice. */
const LIKENESS = { same: "1", close: "0.85", loose: "0.7", meaning: "meaning" };

/**
 * Asks how alike tasks must be, and adds the groups that the server finds to the inbox.
 *
 * @param {import("../../frame/project-page.js").ProjectPage} page
 * @param {import("../inbox.js").Inbox} inbox
 */
export async function openGroupSearch({ api, path, project, notice }, inbox) {
  const { isTyped } = shapeOf(project);
  const { shape, hasTextPair } = kindOf(project);
  const dependsOnWording = hasTextPair || shape === "text" || shape === "spans";
  const choices = Object.entries(LIKENESS).filter(([name]) => name !== "meaning" || !dependsOnWording);
  // Recordings have no text to compare.
  const basis = select("basis", ["text", "answer"].map((name) => [name, t(`groups.basis.${name}`)]), isTyped ? "answer" : "text");
  const likeness = select("likeness", choices.map(([name, value]) => [value, t(`groups.likeness.${name}`)]), LIKENESS.close);
  const likenessField = field(t("groups.likeness"), likeness);
  // Answers that are not typed must be equal.
  basis.addEventListener("change", () => (likenessField.hidden = basis.value !== "text" && !isTyped));
  const closeness = () =>
    likeness.value === LIKENESS.meaning ? { by_meaning: basis.value === "text" } : { likeness: Number(likeness.value) };
  const result = await openFormDialog({
    title: t("groups.look"),
    content: [element("p", {}, t("groups.introduction")), field(t("groups.basis"), basis), likenessField],
    action: t("groups.search"),
    submit: () => api.post(`${path}/groups`, { basis: basis.value, ...closeness() }),
  });
  if (!result) return;
  const { groups, compared, is_partial: isPartial } = result;
  await inbox.filterBy({ kind: "group" });
  const advice = isPartial ? t("groups.partial") : groups.length === 0 ? t("groups.none-text") : "";
  notice.show(isPartial ? "warn" : "good", `${t("groups.found", { count: groups.length, compared })} ${advice}`.trim());
}
