"""Answers that arrive together share what they read of the settings. A change must still apply to the very next one."""

import sqlite3
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

from support.desk import LABELS, Team

PEOPLE = ["ann", "bob", "cy", "dee"]


def test_every_answer_after_a_raised_quorum_is_decided_by_it(site):
    team = Team(site, PEOPLE, tasks=60)

    def work(name):
        for number in range(12):
            if (name, number) == ("ann", 5):
                team.change({"policy": "5/5"})
            team.answer(name, LABELS[0])

    with ThreadPoolExecutor(len(PEOPLE)) as pool:
        list(pool.map(work, PEOPLE))
    with closing(sqlite3.connect(site.data / "quorum.sqlite")) as database:
        actions = [action for (action,) in database.execute("SELECT action FROM audit_event ORDER BY sequence DESC")]
    change = actions.index("project.changed")
    assert "task.settled" in actions[change:] and "task.settled" not in actions[:change]
