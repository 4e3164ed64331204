import { hasMessage, t } from "../i18n/messages.js";

/** The events that a webhook can subscribe to. */
export const EVENTS = [
  "task.settled", "task.contested", "version.frozen", "job.done", "job.failed", "annotator.paused", "training.ready",
];

export function eventName(event) {
  const key = `webhooks.event.${event}`;
  return hasMessage(key) ? t(key) : event;
}
