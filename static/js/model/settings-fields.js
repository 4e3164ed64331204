// The fields of a model's settings. Each is named by its path in the API, so that the server's errors find it.

import { kindOf } from "../answers/kinds.js";
import { columns, element, folded } from "../dom.js";
import { t } from "../i18n/messages.js";
import { checkbox, field } from "../settings/controls.js";
import { sizeField } from "./local-models.js";
import { protocolsOf } from "./protocols.js";

/** For each protocol, an example of its address. */
const EXAMPLE_URLS = {
  transcriptions: "https://api.example.org/v1",
  chat: "https://api.example.org/v1",
  "label-studio": "https://backend.example.org",
};
const DEFAULTS = {
  automatic: true,
  reasons: true,
  quorum_url: location.origin,
  limits: { concurrency: 1, timeout: 300, window: 30, batch_size: 16 },
  prices: { currency: "USD" },
};
export const MAX_PROMPT_LENGTH = 20_000;
const MACHINE_TEXT = { dir: "ltr", spellcheck: "false", autocapitalize: "off" };
const URL_INPUT = { ...MACHINE_TEXT, required: true, inputmode: "url" };
const NAME_INPUT = { ...MACHINE_TEXT, required: true, maxlength: 120 };
// "new-password" keeps the browser from filling in the user's own password.
const KEY_INPUT = { ...MACHINE_TEXT, type: "password", autocomplete: "new-password" };

/**
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {object | null} model the current settings, if any
 * @param {import("./local-models.js").LocalModel[] | null} [localModels] the choices, if Quorum runs the model itself
 */
export function settingsFields({ project, session }, model, localModels = null) {
  const more = moreFields(project, !localModels && (session.isAdmin || Boolean(model?.key_variable)), protocolsOf(project));
  return filled(model, localModels ? localFields(localModels) : serverFields(project, model), foldedFields(project, more));
}

/** The settings of a new judge, which is a chat model whose instructions stand in the open. */
export function judgeFields({ project, session }) {
  const instructions = { tag: "textarea", rows: 4, maxlength: MAX_PROMPT_LENGTH, dir: "auto", hint: t("judge.instructions.hint") };
  return filled(
    null,
    element("input", { type: "hidden", name: "api", value: "chat" }),
    field("url", t("model.form.url"), { ...URL_INPUT, hint: t("judge.url-hint") }),
    columns(field("name", t("model.form.name"), NAME_INPUT), field("key", t("judge.key"), KEY_INPUT)),
    field("prompt", t("judge.instructions"), instructions),
    folded(t("judge.more"), foldedFields(project, moreFields(project, session.isAdmin, []))),
  );
}

function foldedFields(project, more) {
  return [
    folded(t("model.form.more"), more),
    folded(t("model.form.costs"), costFields(project)),
    folded(t("model.form.limits"), limitFields()),
  ];
}

/** Returns the fields with the model's settings, or else with the defaults. */
function filled(model, ...parts) {
  const fields = element("div", { class: "stack model-fields" }, parts);
  for (const input of fields.querySelectorAll("[name]")) {
    const value = valueAt(model, input.name) ?? valueAt(DEFAULTS, input.name);
    if (value !== undefined) input[input.type === "checkbox" ? "checked" : "value"] = value;
  }
  fields.addEventListener("change", () => showFieldsOfProtocol(fields));
  showFieldsOfProtocol(fields);
  return fields;
}

/** The body for `PUT …/model`. Empty fields are omitted, which gives them their defaults and keeps the key. */
export function readSettings(form) {
  const settings = { api: form.elements.api.value, limits: {}, prices: {} };
  for (const input of form.querySelectorAll(".input")) {
    const text = input.value.trim();
    if (text === "" || input.closest("[hidden]")) continue;
    const [name, group] = input.name.split(".").reverse();
    (group ? settings[group] : settings)[name] = input.type === "number" ? Number(text) : text;
  }
  if (form.elements.remove_key?.checked) settings.key ??= "";
  if (settings.api === "chat") settings.reasons = form.elements.reasons.checked;
  if (settings.api === "transcriptions") settings.all_chunks = form.elements.all_chunks.checked;
  return { ...settings, automatic: form.elements.automatic.checked };
}

function localFields(models) {
  return [sizeField(models), element("input", { type: "hidden", name: "api" })];
}

function serverFields(project, model) {
  const options = protocolsOf(project).map((api) => [api, t(`model.api.${api}`)]);
  const keyHint = model?.has_key ? "model.form.key-stored" : "model.form.key-hint";
  return [
    field("api", t("model.form.api"), { options }),
    field("url", t("model.form.url"), { ...URL_INPUT, hint: t("model.form.url-hint") }),
    field("name", t("model.form.name"), { ...NAME_INPUT, hint: t("model.form.name-hint") }),
    field("key", t("model.form.key"), { ...KEY_INPUT, hint: t(keyHint) }),
    model?.has_key && checkbox("remove_key", t("model.form.remove-key")),
  ];
}

/** @param {string[]} protocols those whose prompt belongs here */
function moreFields(project, mayNameVariable, protocols) {
  const area = (name, key, hint, more) =>
    field(name, t(key), { tag: "textarea", rows: 3, maxlength: MAX_PROMPT_LENGTH, dir: "auto", hint: t(hint), ...more });
  const text = (name, key, hint, more) => field(name, t(key), { hint: t(hint), ...MACHINE_TEXT, ...more });
  const hints = { transcriptions: "model.form.prompt-speech", chat: "model.form.prompt-chat" };
  const prompts = protocols.filter((api) => api in hints);
  return [
    checkbox("automatic", t("model.form.automatic")),
    only("chat", checkbox("reasons", t("model.form.reasons"))),
    only("transcriptions", checkbox("all_chunks", t("model.form.all-chunks"))),
    text("version", "model.form.version", "model.form.version-hint", { maxlength: 60 }),
    mayNameVariable && text("key_variable", "model.form.key-variable", "model.form.key-variable-hint"),
    ...prompts.map((api) => only(api, area("prompt", "model.form.prompt", hints[api]))),
    only("label-studio", area("label_config", "model.form.label-config", "model.form.label-config-hint", MACHINE_TEXT)),
    mayHaveAudio(project) &&
      only("label-studio", text("quorum_url", "model.form.quorum-url", "model.form.quorum-url-hint")),
  ];
}

function costFields(project) {
  const amount = (name, key, hint) =>
    field(name, t(key), { type: "number", min: 0, step: "any", hint: hint && t(hint) });
  return [
    element("p", { class: "muted" }, t("model.form.costs-text")),
    columns(
      field("prices.currency", t("model.form.currency"), { maxlength: 3, ...MACHINE_TEXT }),
      amount("prices.request", "model.form.per-request"),
      mayHaveAudio(project) && amount("prices.audio_minute", "model.form.per-minute"),
      only("transcriptions chat", amount("prices.million_input_tokens", "model.form.per-input")),
      only("transcriptions chat", amount("prices.million_output_tokens", "model.form.per-output")),
    ),
    amount("limits.spending", "model.form.spending", "model.form.spending-hint"),
  ];
}

function limitFields() {
  const number = (name, key, min, max, hint) =>
    field(`limits.${name}`, t(key), { type: "number", min, max, hint: hint && t(hint) });
  return columns(
    number("requests_per_minute", "model.form.rate", 1, 60_000, "model.form.rate-hint"),
    number("concurrency", "model.form.concurrency", 1, 32),
    number("timeout", "model.form.timeout", 1, 3600),
    only("transcriptions", number("window", "model.form.window", 0, 600, "model.form.window-hint")),
    only("chat", number("max_tokens", "model.form.max-tokens", 1, 1_000_000, "model.form.max-tokens-hint")),
    only("label-studio", number("batch_size", "model.form.batch-size", 1, 100)),
  );
}

function showFieldsOfProtocol(fields) {
  const api = fields.querySelector("[name='api']").value;
  for (const part of fields.querySelectorAll("[data-apis]")) part.hidden = !part.dataset.apis.split(" ").includes(api);
  fields.querySelector("[name='url']")?.setAttribute("placeholder", EXAMPLE_URLS[api]);
}

/** Marks a field as belonging to some protocols, which are separated by spaces. */
function only(apis, part) {
  part.dataset.apis = apis;
  return part;
}

function mayHaveAudio(project) {
  return project.kind === "form" ? project.form.fields[0].type === "audio" : kindOf(project).medium !== "text";
}

function valueAt(object, path) {
  return path.split(".").reduce((value, key) => value?.[key], object);
}
