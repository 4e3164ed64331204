import { element, flexRow, renderIfChanged } from "../dom.js";
import { pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { field } from "../ui/field.js";
import { Form } from "../ui/form.js";
import { showToast } from "../ui/toast.js";

const MAX_THRESHOLD = 10_000_000;

/**
 * Shows how many labels are new since the latest model, and when a trainer will hear of them. The container stays empty
 * until a model has made a prediction or a webhook listens.
 *
 * @returns {{load: () => Promise<boolean | void>}} a view for `keepFresh`
 */
export function showRetraining(api, project, container) {
  const path = `/projects/${project.id}/model/retraining`;
  const mayCurate = project.permissions.includes("curate");
  const summary = element("div", { class: "stack" });

  function show(status) {
    if (status.model === null && !status.has_webhook) return container.replaceChildren();
    renderIfChanged(summary, status, () => describe(status, project, mayCurate));
    // The form is built once, so that a refresh keeps what is typed in it.
    if (summary.isConnected) return;
    const save = async (threshold) => show(await api.put(path, { threshold }));
    container.classList.add("stack");
    container.append(element("h2", {}, t("retraining.title")), summary);
    if (mayCurate && !project.archived_at) container.append(thresholdForm(status.threshold, save));
  }

  return {
    async load() {
      show(await api.get(path));
    },
  };
}

function describe({ model, labels, new_labels: pending, threshold, has_webhook: hasWebhook }, project, mayCurate) {
  const link = (key, ...target) => element("a", { class: "button", href: pageURL(project, ...target) }, t(key));
  const count = t(model === null ? "retraining.labels" : "retraining.labels-since", { count: labels, model });
  const actions = [
    model !== null && labels > 0 && link("retraining.export", "export", { export: "corrections" }),
    !hasWebhook && link("retraining.add-webhook", "webhooks"),
  ].filter((action) => action && mayCurate);
  return [
    element("p", {}, count),
    element("p", { class: "muted" }, nextEvent(hasWebhook, threshold - pending)),
    ...(actions.length > 0 ? [flexRow(actions)] : []),
  ];
}

function nextEvent(hasWebhook, missing) {
  if (!hasWebhook) return t("retraining.no-webhook");
  return missing > 0 ? t("retraining.next-event", { count: missing }) : t("retraining.event-due");
}

function thresholdForm(value, save) {
  const input = element("input", { name: "threshold", type: "number", min: 1, max: MAX_THRESHOLD, required: true });
  input.value = value;
  const button = element("button", { class: "button" }, t("retraining.save"));
  const form = element(
    "form",
    { class: "retraining-form row", novalidate: true },
    field(t("retraining.threshold"), input),
    button,
  );
  new Form(form, {
    draftName: "retraining",
    async submit() {
      await save(input.valueAsNumber);
      showToast(t("retraining.saved"));
    },
  });
  return form;
}
