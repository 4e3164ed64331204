import { element, stack } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { buildForm } from "../ui/form.js";
import { said } from "../ui/said.js";

/** A list of comments, each with its author and time. */
export function commentList(comments) {
  const item = ({ author, text, shared, created_at: time }) =>
    element(
      "li",
      {},
      element(
        "p",
        { class: "row note muted" },
        element("bdi", {}, author),
        element("time", { datetime: time }, formatDateTime(time)),
        shared && element("span", {}, t("flags.shared")),
      ),
      said(text, { tag: "p" }),
    );
  return element("ol", { class: "comments" }, comments.map(item));
}

/**
 * A flag's comments with a form to reply.
 *
 * @param {{api: API, path: string}} options `path` is the project's API path
 */
export function conversation(flag, { api, path }) {
  let list = commentList(flag.comments);
  const input = element("input", { name: "text", required: true, maxlength: 2000, dir: "auto" });
  const form = buildForm([field(t("flags.reply"), input)], {
    action: t("flags.send"),
    async submit() {
      const updated = await api.post(`${path}/flags/${flag.id}/comments`, { text: input.value });
      const previous = list;
      list = commentList(updated.comments);
      previous.replaceWith(list);
      form.clear();
    },
  });
  form.element.classList.add("reply", "tight");
  return stack(list, form.element);
}
