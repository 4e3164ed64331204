"""Checking a data set from elsewhere, beside the project."""

import time

from support.data_checks import TRAIN, as_csv
from support.histories.history import History
from support.histories.steps import step


def wait_for_report(history: History, check: int) -> None:
    while history.api.call(history.admin, "get_data_check", check=check).json["state"] == "checking":
        time.sleep(0.05)


@step(
    0.15, "create_data_check", "add_data_check_file", "run_data_check", "create_data_check_project",
    "correct_data_check", "delete_data_check", "accept_data_check_problem", "reopen_data_check_problem")
def check_data(history: History):
    admin = history.admin
    check = history.get(admin, "create_data_check")["id"]
    history.must(admin, "add_data_check_file", as_csv(TRAIN), check=check, filename="a.csv")
    history.must(admin, "run_data_check", {"files": [{"name": "a.csv", "split": "train"}]}, check=check)
    wait_for_report(history, check)
    decision = {"problem": "labels.conflicts", "reason": "A history's data."}
    [accepted] = history.get(admin, "accept_data_check_problem", decision, check=check)["accepted"]
    history.must(admin, "reopen_data_check_problem", check=check, decision=accepted["id"])
    wait_for_report(history, check)
    history.must(admin, "create_data_check_project", {"name": f"Doubts {check}", "policy": "1/1"}, check=check)
    history.must(admin, "correct_data_check", check=check)
    history.must(admin, "delete_data_check", check=check)
