"""Webhooks and their deliveries."""

from support.histories.history import MANAGERS, History
from support.histories.steps import step

EVENTS = ["task.settled", "task.contested", "version.frozen", "job.done", "annotator.paused", "training.ready"]


@step(1)
def create_webhook(history: History):
    webhook = {"url": f"{history.peer.url}/hook", "events": history.some(EVENTS, 4)}
    history.call(history.member(*MANAGERS), "create_webhook", webhook)


@step(2, "update_webhook", "delete_webhook", "test_webhook", "redeliver")
def use_webhook(history: History):
    manager = history.member(*MANAGERS)
    webhook = history.pick(history.get(manager, "list_webhooks")["webhooks"])["id"]
    match history.pick(["update", "delete", "test", "redeliver"]):
        case "update":
            history.call(manager, "update_webhook", {"paused": history.chance(0.5)}, webhook=webhook)
        case "delete":
            history.call(manager, "delete_webhook", webhook=webhook)
        case "test":
            history.call(manager, "test_webhook", webhook=webhook)
        case "redeliver":
            # Deliveries come in the background, so a random choice among them would change the rest of the history.
            for delivery in history.get(manager, "list_deliveries", webhook=webhook)["deliveries"][-1:]:
                history.call(manager, "redeliver", webhook=webhook, delivery=delivery["id"])
