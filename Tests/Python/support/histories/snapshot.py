"""One project's rows at one moment. The tables `worker` and `stored_size` change by themselves, and are left out."""

import json

from support.histories.database import Row

OF_TASKS = "JOIN task t ON t.id = x.task WHERE t.project = :project"
# Each task gets a list of these rows, oldest first.
TASK_PARTS = {
    "votes": f"""
        SELECT x.task, x.id, x.annotator, x.assignment, x.answer, x.submitted_at, x.pause, x.knew_others
        FROM annotation x {OF_TASKS} ORDER BY x.id""",
    "uncounted": "SELECT task, annotator, answer FROM uncounted_answer WHERE project = :project ORDER BY id",
    "assignments": f"""
        SELECT x.task, x.id, x.annotator, x.state, x.expires_at FROM assignment x {OF_TASKS} ORDER BY x.id""",
    "decisions": f"""
        SELECT x.task, x.id, x.expert, x.action, x.label, x.votes, x.is_correction, x.group_act, x.undone_at,
            x.extra_agree, (SELECT label FROM replaced_label WHERE correction = x.id) AS replaced,
            (SELECT method FROM replaced_label WHERE correction = x.id) AS replaced_method
        FROM adjudication x {OF_TASKS} ORDER BY x.id""",
    "gold_answers": f"SELECT x.task, x.answer FROM gold x {OF_TASKS} ORDER BY x.id",
    "accepted": f"""
        SELECT x.task, (SELECT label FROM prediction WHERE id = x.prediction) AS label
        FROM acceptance_task x {OF_TASKS} AND x.outcome = 'accepted' ORDER BY x.acceptance""",
    "checks": "SELECT task, reviewer FROM spot_check WHERE project = :project AND checked_at IS NOT NULL",
    "private_flags": "SELECT task FROM flag WHERE project = :project AND reason = 'private' AND resolved_at IS NULL",
    "private_flaggers": "SELECT task, author FROM flag WHERE project = :project AND reason = 'private'",
    "readers": f"""
        SELECT x.task, x.account FROM answer_reader x {OF_TASKS}
        UNION SELECT x.task, r.account FROM version_reader r JOIN version_example x ON x.version = r.version {OF_TASKS}
        ORDER BY 1, 2""",
}
QUERIES = TASK_PARTS | {
    "tasks": """
        SELECT t.id, CASE WHEN t.discarded = 1 THEN 'discarded' ELSE t.state END AS state, t.answers, t.leases,
            t.max_answers, t.gold, t.allocation, t.extra_agree, t.second_look, t.wanted, t.item, t.sample,
            c.source, c.sample_rate, c.first_unit, c.end_unit, c.replaced_at,
            COALESCE(c.group_name, s.group_name) AS speaker, s.uploader,
            CASE WHEN c.text IS NULL AND s.media_erased_at IS NOT NULL THEN 0 ELSE 1 END AS has_content,
            d.label, d.method, d.support, d.decided_at
        FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
        LEFT JOIN consensus d ON d.task = t.id WHERE t.project = :project ORDER BY t.id""",
    "settings": """
        SELECT COALESCE(deleted_name, name) AS name, agree, max_answers, experts, match_rule, own_uploads,
            archived_at, deleted_at, form
        FROM project WHERE id = :project""",
    "retention": """
        SELECT media_days, media_after FROM storage_rule WHERE project = :project AND media_days IS NOT NULL""",
    "export_retention": "SELECT export_days FROM storage_rule WHERE project = :project",
    "sources": "SELECT id, filename, sha256, group_name AS speaker FROM source WHERE project = :project ORDER BY id",
    "captions": """
        SELECT j.id, j.state, j.failure, x.cues, x.source FROM caption_file x JOIN job j ON j.id = x.job
        WHERE j.project = :project ORDER BY j.id""",
    "caption_recordings": """
        SELECT j.id, j.state, j.finished_at, x.sha256 FROM caption_file x JOIN job j ON j.id = x.job
        WHERE j.project = :project AND x.sha256 IS NOT NULL AND j.state NOT IN ('queued', 'running') ORDER BY j.id""",
    "trainings": """
        SELECT j.id, j.state, j.failure, x.removed FROM training x JOIN job j ON j.id = x.job
        WHERE j.project = :project ORDER BY j.id""",
    "listed_versions": """
        SELECT name, parent FROM version WHERE project = :project AND unfinished = 0 AND is_snapshot = 0 ORDER BY id""",
    "judge_versions": "SELECT judge, model, instructions FROM judge_version WHERE project = :project ORDER BY id",
    "reasons": """
        SELECT p.task, p.model, p.reason FROM prediction p LEFT JOIN task t ON t.id = p.task
        WHERE p.reason IS NOT NULL AND (t.project = :project OR t.id IS NULL) ORDER BY p.id""",
    "sample": "SELECT share, unit FROM random_sample WHERE project = :project AND share > 0",
    "labels": "SELECT label FROM project_label WHERE project = :project ORDER BY ordinal",
    "members": "SELECT account, role FROM membership WHERE project = :project ORDER BY account",
    "pauses": "SELECT annotator FROM pause WHERE project = :project AND lifted_at IS NULL",
    "allocation_tallies": """
        SELECT y.allocation, y.account, y.answers FROM allocation_tally y JOIN allocation l ON l.id = y.allocation
        WHERE l.project = :project""",
    "answer_tallies": "SELECT annotator, period, answers FROM answer_tally WHERE project = :project AND answers <> 0",
    "label_tallies": """
        SELECT period, SUM(labels) AS labels, SUM(bulk) AS bulk FROM label_tally WHERE project = :project
        GROUP BY period""",
    "training_tallies": "SELECT labels FROM training_tally WHERE project = :project",
    "background_work": """
        SELECT id FROM job WHERE state IN ('queued', 'running')
        UNION ALL SELECT id FROM model_run WHERE state IN ('queued', 'running')
        UNION ALL SELECT project FROM classifier WHERE leased_until IS NOT NULL
        UNION ALL SELECT id FROM operation""",
}


class Snapshot:
    def __init__(self, database, project: int):
        self.revision = database.revision()
        self.rows = database.read(QUERIES, project)
        self.tasks: dict[int, Row] = {task.id: task for task in self.rows["tasks"]}
        for part in TASK_PARTS:
            for task in self.tasks.values():
                setattr(task, part, [])
            for row in self.rows[part]:
                getattr(self.tasks[row.task], part).append(row)
        [self.settings] = self.rows["settings"]
        self.form = json.loads(self.settings.form or "null")
        self.labels = self.form["questions"][0]["labels"] if self.form else [row.label for row in self.rows["labels"]]
        self.roles = {row.account: row.role for row in self.rows["members"]}
        self.paused = {row.annotator for row in self.rows["pauses"]}
        self.captions = {row.id: row for row in self.rows["captions"]}
        self.caption_recordings = {row.id: row for row in self.rows["caption_recordings"]}
        self.media_days = next((row.media_days for row in self.rows["retention"]), None)
        self.models = {row.id for row in self.rows["trainings"] if row.state == "done" and not row.removed}
        self.export_days = next((row.export_days for row in self.rows["export_retention"]), None)

    def tasks_in(self, *states: str) -> list[Row]:
        return [task for task in self.tasks.values() if task.state in states]

    def may_label(self, person: int) -> bool:
        return self.roles.get(person, "viewer") != "viewer" and person not in self.paused


def assignment_state(task: Row, person: int) -> str | None:
    return next((assignment.state for assignment in task.assignments if assignment.annotator == person), None)


def lease_state(task: Row, assignment: int) -> str | None:
    return next((row.state for row in task.assignments if row.id == assignment), None)


def vote_for(task: Row, assignment: int) -> Row | None:
    return next((vote for vote in task.votes if vote.assignment == assignment), None)


def votes_of(task: Row, person: int) -> list[Row]:
    """One for each round of questions that they have answered."""
    return [vote for vote in task.votes if vote.annotator == person]


def vote_of(task: Row, person: int) -> Row | None:
    return next((vote for vote in task.votes if vote.annotator == person), None)


def standing_decisions(task: Row) -> list[Row]:
    return [decision for decision in task.decisions if decision.undone_at is None]
