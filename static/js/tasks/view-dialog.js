import { shapeOf } from "../answers/shapes.js";
import { columns, element } from "../dom.js";
import { t } from "../i18n/messages.js";
import { field, labeledBox, select } from "../ui/field.js";
import { openFormDialog } from "../ui/form-dialog.js";
import { BY_NUMBER, fixedColumns, isSortedBy, optionalColumns } from "./columns.js";
import { comparedFields } from "./filter-dialog.js";

/** Lets the user choose the optional columns, and sort by any column, also one that is not shown. */
export function openViewDialog(project, address, choices) {
  const optional = optionalColumns(choices.columns);
  const byNumber = { id: "id", title: t("tasks.column.id"), order: BY_NUMBER };
  const hasText = !shapeOf(project).isTranscript;
  const sortable = [byNumber, ...fixedColumns(project, { hasText }), ...optional].filter(({ order }) => order);
  const sorted = sortable.find((column) => isSortedBy(address, column));
  const directions = [["", t("tasks.view.ascending")], ["desc", t("tasks.view.descending")]];
  const checkbox = ({ id, title }) =>
    labeledBox({ name: "show", value: id, checked: address.shownColumns?.includes(id) }, element("bdi", {}, title));
  const content = [
    columns(
      field(t("tasks.view.sort"), select("sort", sortable.map(({ id, title }) => [id, title]), sorted?.id)),
      field(t("tasks.view.order"), select("order", directions, address.get("order"))),
    ),
    comparedFields("show", address, choices),
    element(
      "fieldset",
      {},
      element("legend", {}, t("tasks.view.columns")),
      element("div", { class: "columns column-choices" }, optional.map(checkbox)),
    ),
  ];
  openFormDialog({
    title: t("tasks.view.open"),
    content,
    action: t("tasks.view.submit"),
    submit(form) {
      const data = new FormData(form);
      const { order } = sortable.find(({ id }) => id === data.get("sort"));
      const compared = { show_model: data.get("show_model") ?? "", show_annotator: data.get("show_annotator") ?? "" };
      address.change({ ...order, ...compared, order: data.get("order"), show: data.getAll("show") });
    },
  });
}
