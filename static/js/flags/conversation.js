import { element } from "../dom.js";
import { formatDateTime } from "../i18n/format.js";
import { t } from "../i18n/messages.js";
import { Form } from "../ui/form.js";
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
 * @param {{api: API, path: string, mayShare?: boolean, onReply?: (flag: object) => void}} options `path` is the
 *   project's API path; `mayShare` offers to show a reply to everybody who answers the task
 */
export function conversation(flag, { api, path, mayShare = false, onReply = () => {} }) {
  let list = commentList(flag.comments);
  const input = element("input", {
    class: "input",
    id: `reply-${flag.id}`,
    name: "text",
    required: true,
    maxlength: 2000,
    dir: "auto",
  });
  const share = element("input", { type: "checkbox" });
  const form = element(
    "form",
    { class: "reply stack tight", novalidate: true, autocomplete: "off" },
    element("div", { class: "field" }, element("label", { for: input.id }, t("flags.reply")), input),
    element(
      "div",
      { class: "row" },
      element("button", { class: "button" }, t("flags.send")),
      mayShare && element("label", { class: "check" }, share, t("flags.share")),
    ),
  );
  const replyForm = new Form(form, {
    async submit() {
      const updated = await api.post(`${path}/flags/${flag.id}/comments`, { text: input.value, shared: share.checked });
      const previous = list;
      list = commentList(updated.comments);
      previous.replaceWith(list);
      replyForm.clear();
      onReply(updated);
    },
  });
  return element("div", { class: "stack" }, list, form);
}
