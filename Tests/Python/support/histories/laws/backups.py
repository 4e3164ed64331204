"""A restored backup has what it had, except that erasures, expired recordings and pauses since then still apply."""

import copy
from datetime import timedelta

from support.histories.laws import exports, records, rounds, verdicts, versions
from support.histories.snapshot import Snapshot


class Backup:
    def __init__(self, history):
        history.call(history.admin, "get_counts")
        self.path = history.deployment.folder / history.name("backup")
        history.deployment.back_up(self.path)
        self.project, self.state, self.model = history.project, history.state, copy.deepcopy(history.model)

    def check_restoring(self, history) -> None:
        """This ends the history."""
        lost, deployment = history.state, history.deployment
        deployment.restore(self.path)
        restored = Snapshot(deployment.database, self.project)
        self.model.tasks = self.state.tasks.keys() & lost.tasks.keys()
        self.model.erased_users = history.model.erased_users
        assert restored.tasks.keys() == self.model.tasks, restored.tasks.keys() ^ self.model.tasks
        for task in restored.tasks.values():
            earlier = self.state.tasks[task.id]
            had_content = lost.tasks[task.id].has_content
            if task.has_content != had_content:
                assert had_content and _may_expire(task.source, restored, deployment.clock.now), task
            votes = [[[vote.id, vote.answer] for vote in each.votes] for each in (earlier, task)]
            exports.check_example(*votes, self.model.erased_users)
            assert earlier.label in (None, task.label), (earlier, task)
            (rounds if self.model.has_grown else verdicts).check_state(task, restored, self.model)
        members = restored.roles.keys() & lost.roles.keys()
        assert restored.paused & members == lost.paused & members
        records.check_counters(restored)
        versions.versions_are_unchanged(deployment.database, self.project, self.model)
        deployment.quorum("audit", "verify")


def _may_expire(source: int, restored: Snapshot, now: float) -> bool:
    """The backup's retention applies again, even if it was lifted or a task was reopened afterwards."""
    tasks = [task for task in restored.tasks.values() if task.source == source and not task.replaced_at]
    if any(task.state in ("open", "contested") for task in tasks):
        return False
    age = timedelta(seconds=now - max(task.decided_at or 0 for task in tasks) / 1000)
    return any(age >= timedelta(days=rule.media_days) for rule in restored.rows["retention"])
