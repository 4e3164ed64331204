"""Fills project 1 of a stopped server's SQLite database with support messages, their answers and their labels.

Of every 20 tasks in the answered part, 16 are settled by two answers, 2 are settled by three, 1 is contested and 1 is
open with one answer. The rest of the project has no answers yet.
"""

import random
import sqlite3
import time
from pathlib import Path

from labeling_store import numbers

LABELS = ["billing", "delivery", "account", "returns", "praise", "other"]
PEOPLE = ["Ana", "Ben", "Dora", "Emil", "Kim", "Noor", "Omar", "Priya", "Rosa", "Sven", "Yuki", "Zoë"]
WORDS = (
    "my the order parcel invoice password refund arrived late twice never broken please thanks again why charged "
    "card address courier yesterday Monday cannot log in size wrong colour Größe Rückgabe заказ доставка "
    "quickly friendly still waiting for a reply account locked voucher expired box was empty and with no label"
).split()
FILES = 20
PHRASES = 4093
ANSWERED_SHARE = 0.72
DAYS = 60


def fill(folder: Path, tasks: int) -> None:
    database = sqlite3.connect(folder / "quorum.sqlite")
    database.executescript("PRAGMA synchronous = OFF; PRAGMA cache_size = -500000; PRAGMA journal_mode = OFF")
    with database:
        add_people(database)
        add_tasks(database, tasks)
        add_answers(database, int(tasks * ANSWERED_SHARE))
    database.execute("PRAGMA journal_mode = WAL")
    database.close()


def add_people(database: sqlite3.Connection) -> None:
    """The annotators get the IDs 2 to 13, and the password of the admin."""
    database.executemany(
        """INSERT INTO account (name, name_key, password_hash, role, created_at)
           SELECT ?, ?, password_hash, 'member', created_at FROM account WHERE id = 1""",
        [(name, name.lower()) for name in PEOPLE])
    database.execute(
        """INSERT INTO membership (account, project, role, since)
           SELECT id, 1, 'annotator', created_at FROM account WHERE id > 1""")


def add_tasks(database: sqlite3.Connection, tasks: int) -> None:
    chance = random.Random(1)
    database.execute("CREATE TEMP TABLE phrase (id INTEGER PRIMARY KEY, text TEXT)")
    database.executemany(
        "INSERT INTO phrase VALUES (?, ?)",
        [(index, " ".join(chance.choices(WORDS, k=chance.randint(5, 12)))) for index in range(PHRASES)])
    database.execute(
        f"""{numbers(FILES)} INSERT INTO source (project, filename, sha256, bytes, kind, state, created_at, origin)
            SELECT 1, printf('messages-%02d.csv', i + 1), printf('%064x', i), 1000000, 'text', 'ready',
                   (SELECT created_at FROM project), 'import' FROM n""")
    database.execute(
        f"""{numbers(tasks)} INSERT INTO chunk (source, ordinal, first_unit, end_unit, text, group_name, metadata)
            SELECT 1 + i * {FILES} / {tasks}, i, 0, 100, a.text || ', ' || b.text, 'customer-' || (i * 7919 % 50021),
                   json_object('channel', CASE i % 3 WHEN 0 THEN 'mail' WHEN 1 THEN 'chat' ELSE 'phone' END,
                               'ticket', 100000 + i, 'minutes', i * 31 % 977 / 10.0)
            FROM n CROSS JOIN phrase a CROSS JOIN phrase b
            WHERE a.id = i * 17 % {PHRASES} AND b.id = (i / {PHRASES} * 13 + i * 5) % {PHRASES}""")
    database.execute(
        """INSERT INTO source_column (source, name)
           SELECT s.id, m.key FROM source s, chunk c, json_each(c.metadata) m WHERE c.id = 1""")
    answered = f"id <= {int(tasks * ANSWERED_SHARE)}"
    database.execute(
        f"""INSERT INTO task (project, chunk, state, answers, leases, wanted, max_answers, position, turn, item, number)
            SELECT 1, id,
                CASE WHEN NOT {answered} OR id % 20 = 0 THEN 'open' WHEN id % 20 = 1 THEN 'contested'
                     ELSE 'settled' END,
                CASE WHEN NOT {answered} THEN 0 WHEN id % 20 = 0 THEN 1 WHEN id % 20 < 4 THEN 3 ELSE 2 END, 0,
                CASE WHEN NOT {answered} THEN 2 WHEN id % 20 = 0 THEN 1 ELSE 0 END, 3, id,
                CASE WHEN {answered} THEN id END, printf('m-%07d', id), id
            FROM chunk""")


def add_answers(database: sqlite3.Connection, answered: int) -> None:
    span = DAYS * 86_400_000
    moment = f"{int(time.time() * 1000) - span - 3_600_000} + t.id * {span // answered}"

    def label(index: str) -> str:
        cases = " ".join(f"WHEN {number} THEN '{name}'" for number, name in enumerate(LABELS))
        return f"CASE ({index}) % {len(LABELS)} {cases} END"

    database.execute(
        f"""{numbers(3)} INSERT INTO assignment (project, task, annotator, state, created_at, expires_at, place)
            SELECT 1, t.id, 2 + (t.id / 7 + i) % {len(PEOPLE)}, 'answered', {moment} + i * 9000,
                   {moment} + i * 9000 + 8000, i % 2
            FROM task t CROSS JOIN n WHERE i < t.answers""")
    # All three answers to a contested task differ. Of three answers to a settled task, the second differs.
    answer = label(
        "t.id / 3 + CASE WHEN t.state = 'contested' THEN a.id % 3 WHEN t.answers = 3 THEN a.place ELSE 0 END")
    database.execute(
        f"""INSERT INTO annotation (task, annotator, assignment, answer, answer_key, submitted_at)
            SELECT t.id, a.annotator, a.id, {answer}, {answer}, a.created_at + 8000
            FROM assignment a CROSS JOIN task t WHERE t.id = a.task""")
    database.execute(
        f"""INSERT INTO consensus (task, label, answer_key, support, votes, method, decided_at)
            SELECT t.id, {label("t.id / 3")}, {label("t.id / 3")}, 2, t.answers, 'quorum', {moment} + 26000
            FROM task t WHERE t.state = 'settled'""")
    database.execute(
        """UPDATE task SET answered_at = (SELECT MAX(a.submitted_at) FROM annotation a WHERE a.task = task.id)
           WHERE answers > 0""")
    database.execute(f"UPDATE dispatch SET turn = {answered}")
