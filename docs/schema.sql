-- The current database schema, generated from the migrations in Sources/Storage/LabelStore/Migrations.
-- Edit only the comment above each table, and regenerate the rest with: make generate
--
-- This is the SQLite dialect. PostgreSQL has BIGINT for INTEGER, DOUBLE PRECISION for REAL and identity columns
-- for AUTOINCREMENT. Timestamps are milliseconds since 1970, and Booleans are 0 or 1.

-- A manager's order to take a model's confident predictions as labels.
CREATE TABLE acceptance (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    model TEXT NOT NULL,
    threshold REAL NOT NULL CHECK (threshold >= 0 AND threshold <= 1),
    checked_share REAL NOT NULL CHECK (checked_share >= 0 AND checked_share <= 1),
    seed TEXT NOT NULL,
    manager INTEGER NOT NULL REFERENCES account (id),
    created_at INTEGER NOT NULL,
    undone_at INTEGER,
    undone_by INTEGER REFERENCES account (id),
    offer INTEGER REFERENCES offer (id),
    CHECK ((undone_at IS NULL) = (undone_by IS NULL))
);
CREATE INDEX acceptance_project ON acceptance (project, id);

-- What an acceptance did with a task: accepted its prediction, left it to people as a check, or was undone.
CREATE TABLE acceptance_task (
    acceptance INTEGER NOT NULL REFERENCES acceptance (id),
    task INTEGER NOT NULL REFERENCES task (id),
    prediction INTEGER NOT NULL REFERENCES prediction (id),
    outcome TEXT NOT NULL CHECK (outcome IN ('accepted', 'checked', 'undone')),
    PRIMARY KEY (acceptance, task)
);
CREATE INDEX acceptance_task_prediction ON acceptance_task (prediction);
CREATE INDEX acceptance_task_task ON acceptance_task (task);

-- The problems of a version's report that a manager has accepted, or had accepted until withdrawn_at.
CREATE TABLE accepted_problem (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    version INTEGER NOT NULL REFERENCES version (id),
    problem TEXT NOT NULL,
    summary TEXT NOT NULL,
    entries TEXT NOT NULL,
    reason TEXT NOT NULL,
    created_by INTEGER NOT NULL REFERENCES account (id),
    created_at INTEGER NOT NULL,
    withdrawn_at INTEGER
);
CREATE INDEX accepted_problem_version ON accepted_problem (version, id);

-- A user. An erased one keeps its row, without its name.
CREATE TABLE account (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    name TEXT NOT NULL,
    name_key TEXT NOT NULL UNIQUE,
    password_hash TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    role TEXT NOT NULL DEFAULT 'member' CHECK (role IN ('admin', 'member')),
    erased_at INTEGER
);

-- An expert's decision on a task: a label, a correction, a discard or a request for more votes.
CREATE TABLE adjudication (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    task INTEGER NOT NULL REFERENCES task (id),
    expert INTEGER NOT NULL REFERENCES account (id),
    action TEXT NOT NULL CHECK (action IN ('decide', 'more_votes', 'discard')),
    label TEXT,
    answer_key TEXT,
    votes INTEGER CHECK (votes >= 0),
    note TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    undone_at INTEGER,
    undone_by INTEGER REFERENCES account (id),
    group_act INTEGER REFERENCES group_act (id),
    taken_back_by INTEGER REFERENCES adjudication (id),
    is_correction INTEGER NOT NULL DEFAULT 0 CHECK (is_correction = 0 OR (is_correction = 1 AND action = 'decide')),
    extra_agree INTEGER NOT NULL DEFAULT 0,
    is_second_look INTEGER NOT NULL DEFAULT 0,
    is_partial INTEGER NOT NULL DEFAULT 0,
    CHECK ((action = 'decide') = (label IS NOT NULL)),
    CHECK ((action = 'decide') = (answer_key IS NOT NULL)),
    CHECK ((action = 'more_votes') = (votes IS NOT NULL)),
    CHECK ((undone_at IS NULL) = (undone_by IS NULL))
);
CREATE INDEX adjudication_group_act ON adjudication (group_act) WHERE group_act IS NOT NULL;
CREATE UNIQUE INDEX adjudication_opinion ON adjudication (task, expert) WHERE undone_at IS NULL AND action <> 'more_votes' AND is_correction = 0 AND is_partial = 0;
CREATE INDEX adjudication_taken_back_by ON adjudication (taken_back_by) WHERE taken_back_by IS NOT NULL;
CREATE INDEX adjudication_task ON adjudication (task, id);

-- The kinds of error that an expert noted with a decision.
CREATE TABLE adjudication_error (
    adjudication INTEGER NOT NULL REFERENCES adjudication (id),
    name TEXT NOT NULL,
    PRIMARY KEY (adjudication, name)
);

-- Terms on which tasks are reserved for named people or for a skill.
CREATE TABLE allocation (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    basis TEXT NOT NULL CHECK (basis IN ('any', 'source', 'language', 'group', 'column')),
    column_name TEXT,
    value TEXT,
    max_tasks INTEGER CHECK (max_tasks > 0),
    skill TEXT,
    quota INTEGER CHECK (quota > 0),
    due_at INTEGER,
    permanent INTEGER NOT NULL CHECK (permanent IN (0, 1)),
    reserved INTEGER NOT NULL DEFAULT 0,
    created_at INTEGER NOT NULL,
    ended_at INTEGER,
    CHECK ((basis = 'any') = (value IS NULL)),
    CHECK ((basis = 'column') = (column_name IS NOT NULL)),
    CHECK (permanent = 0 OR (skill IS NOT NULL AND COALESCE(max_tasks, quota, due_at) IS NULL))
);
CREATE INDEX allocation_project ON allocation (project, id);

-- How far a person has searched an allocation's queue of started tasks.
CREATE TABLE allocation_cursor (
    allocation INTEGER NOT NULL REFERENCES allocation (id) ON DELETE CASCADE,
    account INTEGER NOT NULL REFERENCES account (id),
    scope INTEGER NOT NULL,
    turn INTEGER NOT NULL,
    PRIMARY KEY (allocation, account)
);

-- The people whom an allocation names.
CREATE TABLE allocation_person (
    allocation INTEGER NOT NULL REFERENCES allocation (id) ON DELETE CASCADE,
    account INTEGER NOT NULL REFERENCES account (id),
    PRIMARY KEY (allocation, account)
);

-- The answers that each person has given under an allocation. Triggers keep it.
CREATE TABLE allocation_tally (
    allocation INTEGER NOT NULL REFERENCES allocation (id) ON DELETE CASCADE,
    account INTEGER NOT NULL REFERENCES account (id),
    answers INTEGER NOT NULL,
    PRIMARY KEY (allocation, account)
);
CREATE TRIGGER allocation_tally_delete AFTER DELETE ON annotation BEGIN INSERT INTO allocation_tally (allocation, account, answers) SELECT t.allocation, OLD.annotator, -(1) FROM task t WHERE t.id = OLD.task AND t.allocation <> 0 AND t.gold = 0 AND OLD.submitted_at >= (SELECT l.created_at FROM allocation l WHERE l.id = t.allocation) ON CONFLICT (allocation, account) DO UPDATE SET answers = allocation_tally.answers + excluded.answers; END;
CREATE TRIGGER allocation_tally_insert AFTER INSERT ON annotation BEGIN INSERT INTO allocation_tally (allocation, account, answers) SELECT t.allocation, NEW.annotator, +(1) FROM task t WHERE t.id = NEW.task AND t.allocation <> 0 AND t.gold = 0 AND NEW.submitted_at >= (SELECT l.created_at FROM allocation l WHERE l.id = t.allocation) ON CONFLICT (allocation, account) DO UPDATE SET answers = allocation_tally.answers + excluded.answers; END;
CREATE TRIGGER allocation_tally_update AFTER UPDATE OF task, annotator, submitted_at ON annotation BEGIN INSERT INTO allocation_tally (allocation, account, answers) SELECT t.allocation, OLD.annotator, -(1) FROM task t WHERE t.id = OLD.task AND t.allocation <> 0 AND t.gold = 0 AND OLD.submitted_at >= (SELECT l.created_at FROM allocation l WHERE l.id = t.allocation) ON CONFLICT (allocation, account) DO UPDATE SET answers = allocation_tally.answers + excluded.answers; INSERT INTO allocation_tally (allocation, account, answers) SELECT t.allocation, NEW.annotator, +(1) FROM task t WHERE t.id = NEW.task AND t.allocation <> 0 AND t.gold = 0 AND NEW.submitted_at >= (SELECT l.created_at FROM allocation l WHERE l.id = t.allocation) ON CONFLICT (allocation, account) DO UPDATE SET answers = allocation_tally.answers + excluded.answers; END;
CREATE TRIGGER answer_tally_delete AFTER DELETE ON annotation BEGIN INSERT INTO answer_tally (project, annotator, period, answers) SELECT t.project, OLD.annotator, OLD.submitted_at / 900000, -(1) FROM task t WHERE t.id = OLD.task AND 1 = 1 ON CONFLICT (project, annotator, period) DO UPDATE SET answers = answer_tally.answers + excluded.answers; END;
CREATE TRIGGER answer_tally_insert AFTER INSERT ON annotation BEGIN INSERT INTO answer_tally (project, annotator, period, answers) SELECT t.project, NEW.annotator, NEW.submitted_at / 900000, +(1) FROM task t WHERE t.id = NEW.task AND 1 = 1 ON CONFLICT (project, annotator, period) DO UPDATE SET answers = answer_tally.answers + excluded.answers; END;
CREATE TRIGGER answer_tally_update AFTER UPDATE OF task, annotator, submitted_at ON annotation BEGIN INSERT INTO answer_tally (project, annotator, period, answers) SELECT t.project, OLD.annotator, OLD.submitted_at / 900000, -(1) FROM task t WHERE t.id = OLD.task AND 1 = 1 ON CONFLICT (project, annotator, period) DO UPDATE SET answers = answer_tally.answers + excluded.answers; INSERT INTO answer_tally (project, annotator, period, answers) SELECT t.project, NEW.annotator, NEW.submitted_at / 900000, +(1) FROM task t WHERE t.id = NEW.task AND 1 = 1 ON CONFLICT (project, annotator, period) DO UPDATE SET answers = answer_tally.answers + excluded.answers; END;

-- A person's answer to a round of a task's questions, which are the bits of `questions`. It is a vote unless a pause has set it aside.
CREATE TABLE annotation (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    task INTEGER NOT NULL REFERENCES task (id),
    annotator INTEGER NOT NULL REFERENCES account (id),
    assignment INTEGER NOT NULL UNIQUE REFERENCES assignment (id),
    answer TEXT NOT NULL,
    answer_key TEXT NOT NULL,
    submitted_at INTEGER NOT NULL,
    prediction INTEGER REFERENCES prediction (id),
    pause INTEGER REFERENCES pause (id),
    knew_others INTEGER NOT NULL DEFAULT 0 CHECK (knew_others IN (0, 1)),
    questions INTEGER NOT NULL DEFAULT 1,
    UNIQUE (task, annotator, questions)
);
CREATE INDEX annotation_pause ON annotation (pause) WHERE pause IS NOT NULL;
CREATE INDEX annotation_prediction ON annotation (prediction) WHERE prediction IS NOT NULL;

-- Who has been shown a task's answers or label, and so may no longer answer those questions.
CREATE TABLE answer_reader (
    account INTEGER NOT NULL REFERENCES account (id),
    task INTEGER NOT NULL REFERENCES task (id),
    questions INTEGER NOT NULL DEFAULT 1,
    PRIMARY KEY (account, task)
);
CREATE INDEX answer_reader_task ON answer_reader (task);

-- An expert's remark on an answer, for its author.
CREATE TABLE answer_return (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    task INTEGER NOT NULL REFERENCES task (id),
    annotator INTEGER NOT NULL REFERENCES account (id),
    reviewer INTEGER NOT NULL REFERENCES account (id),
    answer TEXT NOT NULL,
    remark TEXT NOT NULL,
    reopened INTEGER NOT NULL CHECK (reopened IN (0, 1)),
    created_at INTEGER NOT NULL,
    closed_at INTEGER,
    served_at INTEGER,
    questions INTEGER NOT NULL DEFAULT 1
);
CREATE UNIQUE INDEX answer_return_open ON answer_return (project, annotator, task, questions) WHERE closed_at IS NULL;
CREATE INDEX answer_return_task ON answer_return (task, id);

-- Answers per person and quarter of an hour. Triggers keep it.
CREATE TABLE answer_tally (
    project INTEGER NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    annotator INTEGER NOT NULL REFERENCES account (id),
    period INTEGER NOT NULL,
    answers INTEGER NOT NULL,
    PRIMARY KEY (project, annotator, period)
);
CREATE INDEX answer_tally_answers ON answer_tally (project, annotator, period, answers);

-- The hash and the scopes of an API token.
CREATE TABLE api_token (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    token_hash TEXT NOT NULL UNIQUE,
    account INTEGER NOT NULL REFERENCES account (id),
    name TEXT NOT NULL,
    scopes TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    project INTEGER REFERENCES project (id)
);
CREATE INDEX api_token_account ON api_token (account, id);

-- A task that was served to a person: their lease, and then whether they answered or skipped.
CREATE TABLE assignment (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    task INTEGER NOT NULL REFERENCES task (id),
    annotator INTEGER NOT NULL REFERENCES account (id),
    state TEXT NOT NULL CHECK (state = 'live' OR state = 'answered' OR state = 'skipped' OR state = 'expired'),
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    prediction INTEGER REFERENCES prediction (id),
    swapped INTEGER NOT NULL DEFAULT 0 CHECK (swapped IN (0, 1)),
    place INTEGER CHECK (place >= 0 AND place < 10),
    released INTEGER NOT NULL DEFAULT 0 CHECK (released IN (0, 1)),
    holdout REAL CHECK (holdout >= 0 AND holdout <= 1),
    withheld INTEGER REFERENCES prediction (id) CHECK (withheld IS NULL OR (prediction IS NULL AND holdout IS NOT NULL)),
    committed TEXT,
    questions INTEGER NOT NULL DEFAULT 1,
    UNIQUE (task, annotator, questions)
);
CREATE INDEX assignment_annotator ON assignment (annotator, project, state);
CREATE INDEX assignment_answered ON assignment (project, annotator, expires_at) WHERE state = 'answered';
CREATE INDEX assignment_expiry ON assignment (project, expires_at) WHERE state = 'live';
CREATE UNIQUE INDEX assignment_live ON assignment (project, annotator, place) WHERE state = 'live';
CREATE INDEX assignment_prediction ON assignment (prediction) WHERE prediction IS NOT NULL;
CREATE INDEX assignment_released ON assignment (project, annotator, created_at) WHERE released = 1;
CREATE INDEX assignment_withheld ON assignment (withheld) WHERE withheld IS NOT NULL;

-- The audit log. Each event's hash covers the one before.
CREATE TABLE audit_event (
    sequence INTEGER PRIMARY KEY,
    at INTEGER NOT NULL,
    actor INTEGER REFERENCES account (id),
    action TEXT NOT NULL,
    subject TEXT NOT NULL,
    detail TEXT NOT NULL,
    hash TEXT NOT NULL
);
CREATE INDEX audit_event_redactable ON audit_event (subject) WHERE action = 'project.created' OR action = 'project.changed' OR action = 'labels.added' OR action = 'labels.renamed' OR action = 'labels.merged' OR action = 'labels.retired' OR action = 'labels.restored' OR action = 'model.connected' OR action = 'model.changed' OR action = 'storage.rules' OR action = 'version.tagged' OR action = 'version.untagged' OR action = 'export.accepted' OR action = 'source.failed' OR action = 'user.created';
CREATE INDEX audit_event_sample ON audit_event (subject) WHERE action = 'sample.drawn' OR action = 'sample.removed';

-- The last event of the audit log. Appending locks this row.
CREATE TABLE audit_head (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    sequence INTEGER NOT NULL,
    hash TEXT NOT NULL
);

-- A file that was uploaded only to get its captions, with its cues and its timed words.
CREATE TABLE caption_file (
    job INTEGER PRIMARY KEY REFERENCES job (id),
    uploader INTEGER NOT NULL REFERENCES account (id),
    filename TEXT NOT NULL,
    sha256 TEXT,
    model TEXT NOT NULL,
    language TEXT,
    detected_language TEXT,
    cue_count INTEGER,
    cues TEXT,
    bytes INTEGER NOT NULL DEFAULT 0,
    content_sha256 TEXT,
    group_name TEXT,
    licence TEXT,
    consent TEXT,
    keeps_recording INTEGER NOT NULL DEFAULT 0,
    track INTEGER CHECK (track >= 0),
    all_chunks INTEGER NOT NULL DEFAULT 0,
    tracks TEXT,
    transcript TEXT,
    places TEXT,
    warnings TEXT,
    source INTEGER REFERENCES source (id),
    linked_at INTEGER
);
CREATE INDEX caption_file_sha256 ON caption_file (sha256) WHERE sha256 IS NOT NULL;
CREATE INDEX caption_file_source ON caption_file (source) WHERE source IS NOT NULL;
CREATE TRIGGER text_change_chunk AFTER UPDATE OF text, option_a, option_b, metadata ON chunk BEGIN INSERT INTO text_change (segment, task) SELECT s.id, t.id FROM task t JOIN text_segment s ON s.project = t.project AND s.number = t.id / 4096 WHERE t.chunk = NEW.id; END;

-- What a task asks about: a part of a recording or a text, or a row of a table.
CREATE TABLE chunk (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    source INTEGER NOT NULL REFERENCES source (id),
    ordinal INTEGER NOT NULL,
    first_unit INTEGER NOT NULL,
    end_unit INTEGER NOT NULL CHECK (end_unit > first_unit),
    text TEXT,
    sample_rate INTEGER,
    start_time REAL,
    end_time REAL,
    cut TEXT CHECK (cut = 'pause' OR cut = 'forced' OR cut = 'end'),
    confidence REAL,
    media_key TEXT,
    peak_dbfs REAL,
    rms_dbfs REAL,
    option_a TEXT,
    option_b TEXT CHECK ((option_a IS NULL) = (option_b IS NULL) AND (option_b IS NULL OR text IS NOT NULL)),
    group_name TEXT,
    erasure INTEGER REFERENCES erasure (id),
    metadata TEXT,
    original_ordinal INTEGER CHECK (original_ordinal < ordinal),
    replaced_at INTEGER,
    channel INTEGER CHECK (channel >= 0),
    speaker TEXT,
    files_erased INTEGER NOT NULL DEFAULT 0,
    media_sha256 TEXT,
    UNIQUE (source, ordinal),
    CHECK ((text IS NULL) <> (media_key IS NULL))
);
CREATE INDEX chunk_end ON chunk (source, end_unit) WHERE media_key IS NOT NULL;
CREATE INDEX chunk_erasure ON chunk (erasure) WHERE erasure IS NOT NULL;
CREATE INDEX chunk_replaced ON chunk (replaced_at) WHERE replaced_at IS NOT NULL;
CREATE INDEX chunk_replacement ON chunk (source, original_ordinal) WHERE original_ordinal IS NOT NULL;
CREATE INDEX chunk_start ON chunk (source, first_unit) WHERE media_key IS NOT NULL;

-- A picture or a recording in a chunk's fields.
CREATE TABLE chunk_file (
    chunk INTEGER NOT NULL REFERENCES chunk (id) ON DELETE CASCADE,
    sha256 TEXT NOT NULL,
    bytes INTEGER NOT NULL,
    PRIMARY KEY (chunk, sha256)
);
CREATE INDEX chunk_file_sha256 ON chunk_file (sha256);

-- The levels and the fingerprint of a chunk's recording, which the quality gate keeps for later exports.
CREATE TABLE chunk_profile (
    chunk INTEGER PRIMARY KEY REFERENCES chunk (id) ON DELETE CASCADE,
    stamp TEXT NOT NULL,
    profile TEXT NOT NULL
);

-- Somebody whose words an imported transcript has in a chunk, for erasing them.
CREATE TABLE chunk_speaker (
    chunk INTEGER NOT NULL REFERENCES chunk (id) ON DELETE CASCADE,
    name TEXT NOT NULL,
    PRIMARY KEY (chunk, name)
);

-- When the words or captions of a chunk are spoken, according to one imported file or one model.
CREATE TABLE chunk_timing (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    chunk INTEGER NOT NULL REFERENCES chunk (id) ON DELETE CASCADE,
    origin TEXT NOT NULL CHECK (origin IN ('file', 'model')),
    parts TEXT NOT NULL
);
CREATE INDEX chunk_timing_chunk ON chunk_timing (chunk);

-- A project's built-in model: its features, its latest version, and the lease of the worker that trains it.
CREATE TABLE classifier (
    project INTEGER PRIMARY KEY REFERENCES project (id),
    features TEXT NOT NULL CHECK (features IN ('words', 'embeddings')),
    is_active INTEGER NOT NULL CHECK (is_active IN (0, 1)),
    is_requested INTEGER NOT NULL CHECK (is_requested IN (0, 1)),
    attempt INTEGER NOT NULL DEFAULT 0,
    leased_until INTEGER,
    seen_labels INTEGER NOT NULL DEFAULT 0,
    seen_sample INTEGER NOT NULL DEFAULT 0,
    failure TEXT,
    version INTEGER,
    sample_revision INTEGER,
    inputs TEXT,
    trained_at INTEGER,
    progress REAL
);

-- The built-in model's accuracy on the sample, by the number of labels that it learned from.
CREATE TABLE classifier_curve (
    project INTEGER NOT NULL REFERENCES project (id),
    labels INTEGER NOT NULL,
    compared INTEGER NOT NULL,
    matched INTEGER NOT NULL,
    low REAL NOT NULL,
    high REAL NOT NULL,
    PRIMARY KEY (project, labels)
);

-- The hashed names of the recordings that an uploaded transcript waits for.
CREATE TABLE companion_name (
    source INTEGER NOT NULL REFERENCES source (id) ON DELETE CASCADE,
    name_hash INTEGER NOT NULL,
    PRIMARY KEY (source, name_hash)
);
CREATE INDEX companion_name_hash ON companion_name (name_hash);

-- The recordings that an uploaded transcript is about.
CREATE TABLE companion_recording (
    source INTEGER NOT NULL REFERENCES source (id) ON DELETE CASCADE,
    recording INTEGER NOT NULL REFERENCES source (id) ON DELETE CASCADE,
    PRIMARY KEY (source, recording)
);
CREATE INDEX companion_recording_recording ON companion_recording (recording);

-- The speakers in a transcript that waits for its recording, so that an erasure finds it.
CREATE TABLE companion_speaker (
    source INTEGER NOT NULL REFERENCES source (id) ON DELETE CASCADE,
    name TEXT NOT NULL,
    PRIMARY KEY (source, name)
);
CREATE TRIGGER label_tally_delete AFTER DELETE ON consensus BEGIN INSERT INTO label_tally (project, period, writer, labels, bulk) SELECT t.project, OLD.decided_at / 900000, 0, -(1), -(CASE WHEN OLD.method = 'prediction' OR (OLD.method <> 'adjudicated' AND NOT EXISTS (SELECT 1 FROM annotation a WHERE a.task = OLD.task AND a.knew_others = 0)) THEN 1 ELSE 0 END) FROM task t WHERE t.id = OLD.task AND OLD.method <> 'gold' ON CONFLICT (project, period, writer) DO UPDATE SET labels = label_tally.labels + excluded.labels, bulk = label_tally.bulk + excluded.bulk; END;
CREATE TRIGGER label_tally_insert AFTER INSERT ON consensus BEGIN INSERT INTO label_tally (project, period, writer, labels, bulk) SELECT t.project, NEW.decided_at / 900000, 0, +(1), +(CASE WHEN NEW.method = 'prediction' OR (NEW.method <> 'adjudicated' AND NOT EXISTS (SELECT 1 FROM annotation a WHERE a.task = NEW.task AND a.knew_others = 0)) THEN 1 ELSE 0 END) FROM task t WHERE t.id = NEW.task AND NEW.method <> 'gold' ON CONFLICT (project, period, writer) DO UPDATE SET labels = label_tally.labels + excluded.labels, bulk = label_tally.bulk + excluded.bulk; END;
CREATE TRIGGER label_tally_update AFTER UPDATE OF task, method, decided_at ON consensus BEGIN INSERT INTO label_tally (project, period, writer, labels, bulk) SELECT t.project, OLD.decided_at / 900000, 0, -(1), -(CASE WHEN OLD.method = 'prediction' OR (OLD.method <> 'adjudicated' AND NOT EXISTS (SELECT 1 FROM annotation a WHERE a.task = OLD.task AND a.knew_others = 0)) THEN 1 ELSE 0 END) FROM task t WHERE t.id = OLD.task AND OLD.method <> 'gold' ON CONFLICT (project, period, writer) DO UPDATE SET labels = label_tally.labels + excluded.labels, bulk = label_tally.bulk + excluded.bulk; INSERT INTO label_tally (project, period, writer, labels, bulk) SELECT t.project, NEW.decided_at / 900000, 0, +(1), +(CASE WHEN NEW.method = 'prediction' OR (NEW.method <> 'adjudicated' AND NOT EXISTS (SELECT 1 FROM annotation a WHERE a.task = NEW.task AND a.knew_others = 0)) THEN 1 ELSE 0 END) FROM task t WHERE t.id = NEW.task AND NEW.method <> 'gold' ON CONFLICT (project, period, writer) DO UPDATE SET labels = label_tally.labels + excluded.labels, bulk = label_tally.bulk + excluded.bulk; END;
CREATE TRIGGER text_change_label AFTER INSERT ON consensus BEGIN INSERT INTO text_change (segment, task) SELECT s.id, t.id FROM task t JOIN text_segment s ON s.project = t.project AND s.number = t.id / 4096 WHERE t.id = NEW.task AND s.has_labels = 1; END;
CREATE TRIGGER text_change_relabel AFTER UPDATE OF task, label ON consensus BEGIN INSERT INTO text_change (segment, task) SELECT s.id, t.id FROM task t JOIN text_segment s ON s.project = t.project AND s.number = t.id / 4096 WHERE t.id = NEW.task AND s.has_labels = 1; END;
CREATE TRIGGER training_tally_delete AFTER DELETE ON consensus BEGIN INSERT INTO training_tally (project, model, writer, labels) SELECT t.project, COALESCE((SELECT m.id FROM model_debut m WHERE m.project = t.project AND m.predicted_at <= OLD.decided_at ORDER BY m.predicted_at DESC, m.id DESC LIMIT 1), 0), 0, -(1) FROM task t WHERE t.id = OLD.task AND OLD.method NOT IN ('gold', 'prediction') ON CONFLICT (project, model, writer) DO UPDATE SET labels = training_tally.labels + excluded.labels; END;
CREATE TRIGGER training_tally_insert AFTER INSERT ON consensus BEGIN INSERT INTO training_tally (project, model, writer, labels) SELECT t.project, COALESCE((SELECT m.id FROM model_debut m WHERE m.project = t.project AND m.predicted_at <= NEW.decided_at ORDER BY m.predicted_at DESC, m.id DESC LIMIT 1), 0), 0, +(1) FROM task t WHERE t.id = NEW.task AND NEW.method NOT IN ('gold', 'prediction') ON CONFLICT (project, model, writer) DO UPDATE SET labels = training_tally.labels + excluded.labels; END;
CREATE TRIGGER training_tally_update AFTER UPDATE OF task, method, decided_at ON consensus BEGIN INSERT INTO training_tally (project, model, writer, labels) SELECT t.project, COALESCE((SELECT m.id FROM model_debut m WHERE m.project = t.project AND m.predicted_at <= OLD.decided_at ORDER BY m.predicted_at DESC, m.id DESC LIMIT 1), 0), 0, -(1) FROM task t WHERE t.id = OLD.task AND OLD.method NOT IN ('gold', 'prediction') ON CONFLICT (project, model, writer) DO UPDATE SET labels = training_tally.labels + excluded.labels; INSERT INTO training_tally (project, model, writer, labels) SELECT t.project, COALESCE((SELECT m.id FROM model_debut m WHERE m.project = t.project AND m.predicted_at <= NEW.decided_at ORDER BY m.predicted_at DESC, m.id DESC LIMIT 1), 0), 0, +(1) FROM task t WHERE t.id = NEW.task AND NEW.method NOT IN ('gold', 'prediction') ON CONFLICT (project, model, writer) DO UPDATE SET labels = training_tally.labels + excluded.labels; END;

-- The current label of a settled task.
CREATE TABLE consensus (
    task INTEGER PRIMARY KEY REFERENCES task (id),
    label TEXT NOT NULL,
    answer_key TEXT NOT NULL,
    support INTEGER NOT NULL,
    votes INTEGER NOT NULL,
    method TEXT NOT NULL,
    decided_at INTEGER NOT NULL,
    CHECK (support >= 0 AND support <= votes AND (support >= 1 OR method IN ('adjudicated', 'prediction', 'gold')))
);

-- The counter that orders a project's queue of started tasks.
CREATE TABLE dispatch (
    project INTEGER PRIMARY KEY REFERENCES project (id),
    turn INTEGER NOT NULL
);

-- How far a person has searched that queue.
CREATE TABLE dispatch_progress (
    project INTEGER NOT NULL REFERENCES project (id),
    annotator INTEGER NOT NULL REFERENCES account (id),
    turn INTEGER NOT NULL,
    PRIMARY KEY (project, annotator)
);

-- A record that data was erased, and how much.
CREATE TABLE erasure (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    kind TEXT NOT NULL CHECK (kind IN ('source', 'speaker', 'retention')),
    sources INTEGER NOT NULL DEFAULT 0,
    chunks INTEGER NOT NULL DEFAULT 0,
    answers INTEGER NOT NULL DEFAULT 0,
    predictions INTEGER NOT NULL DEFAULT 0,
    examples INTEGER NOT NULL DEFAULT 0,
    actor INTEGER REFERENCES account (id),
    created_at INTEGER NOT NULL,
    captions INTEGER NOT NULL DEFAULT 0,
    models INTEGER NOT NULL DEFAULT 0
);
CREATE INDEX erasure_project ON erasure (project, id);

-- Stored files that are yet to be deleted.
CREATE TABLE erasure_file (
    kind TEXT NOT NULL CHECK (kind IN ('blob', 'media', 'manifests', 'result', 'model', 'export')),
    name TEXT NOT NULL,
    PRIMARY KEY (kind, name)
);

-- A person's report of a problem with a task, or their question about it.
CREATE TABLE flag (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    task INTEGER NOT NULL REFERENCES task (id),
    author INTEGER NOT NULL REFERENCES account (id),
    reason TEXT NOT NULL CHECK (reason IN ('cut', 'overlap', 'language', 'private', 'question', 'other')),
    created_at INTEGER NOT NULL,
    resolved_at INTEGER,
    UNIQUE (task, author, reason)
);
CREATE INDEX flag_author ON flag (author, project, id);
CREATE INDEX flag_open ON flag (project, id) WHERE resolved_at IS NULL;
CREATE INDEX flag_private ON flag (task) WHERE reason = 'private' AND resolved_at IS NULL;
CREATE INDEX flag_project ON flag (project, id);

-- The notes and replies on a flag.
CREATE TABLE flag_comment (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    flag INTEGER NOT NULL REFERENCES flag (id),
    author INTEGER NOT NULL REFERENCES account (id),
    text TEXT NOT NULL,
    shared INTEGER NOT NULL CHECK (shared IN (0, 1)),
    created_at INTEGER NOT NULL
);
CREATE INDEX flag_comment_flag ON flag_comment (flag, id);

-- A label that was retired, or renamed or merged into its successor.
CREATE TABLE former_label (
    project INTEGER NOT NULL REFERENCES project (id),
    label TEXT NOT NULL,
    successor TEXT CHECK (successor <> label),
    since INTEGER NOT NULL,
    PRIMARY KEY (project, label)
);

-- The language that a source has in the versions up to last_version, if it was changed after them.
CREATE TABLE former_language (
    source INTEGER NOT NULL REFERENCES source (id) ON DELETE CASCADE,
    last_version INTEGER NOT NULL,
    language TEXT,
    PRIMARY KEY (source, last_version)
);

-- The transcripts that an answer, a decision or a label had before an action replaced a spelling in them.
CREATE TABLE former_spelling (
    task INTEGER NOT NULL REFERENCES task (id),
    task_action INTEGER NOT NULL REFERENCES task_action (id),
    table_name TEXT NOT NULL,
    row_id INTEGER NOT NULL,
    transcripts TEXT NOT NULL,
    label_decided_at INTEGER NOT NULL,
    PRIMARY KEY (task, task_action, table_name, row_id)
);

-- The known answer to a gold task. The latest row counts.
CREATE TABLE gold (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    task INTEGER NOT NULL REFERENCES task (id),
    answer TEXT NOT NULL,
    answer_key TEXT NOT NULL,
    created_at INTEGER NOT NULL
);
CREATE INDEX gold_task ON gold (task, id);

-- Whether an answer to a gold task was correct.
CREATE TABLE gold_answer (
    annotation INTEGER PRIMARY KEY REFERENCES annotation (id),
    project INTEGER NOT NULL REFERENCES project (id),
    annotator INTEGER NOT NULL REFERENCES account (id),
    matches INTEGER NOT NULL CHECK (matches IN (0, 1))
);
CREATE INDEX gold_answer_person ON gold_answer (project, annotator, annotation);

-- How many tasks a person was served, which seeds their next draw of a gold task.
CREATE TABLE gold_progress (
    project INTEGER NOT NULL REFERENCES project (id),
    annotator INTEGER NOT NULL REFERENCES account (id),
    served INTEGER NOT NULL,
    PRIMARY KEY (project, annotator)
);

-- An expert's action on a group of similar tasks.
CREATE TABLE group_act (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    task_group INTEGER NOT NULL REFERENCES task_group (id),
    expert INTEGER NOT NULL REFERENCES account (id),
    action TEXT NOT NULL CHECK (action IN ('confirm', 'remove', 'split', 'merge', 'settle', 'dissolve')),
    label TEXT,
    note TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    undone_at INTEGER,
    undone_by INTEGER REFERENCES account (id),
    CHECK ((action = 'settle') = (label IS NOT NULL)),
    CHECK ((undone_at IS NULL) = (undone_by IS NULL))
);
CREATE INDEX group_act_project ON group_act (project, id);

-- The tasks that a group action moved, for undoing it.
CREATE TABLE group_act_move (
    act INTEGER NOT NULL REFERENCES group_act (id),
    task INTEGER NOT NULL REFERENCES task (id),
    before_act INTEGER REFERENCES task_group (id),
    after_act INTEGER REFERENCES task_group (id),
    PRIMARY KEY (act, task)
);
CREATE INDEX group_act_move_task ON group_act_move (task);

-- The states of groups that a group action changed, for undoing it.
CREATE TABLE group_act_state (
    act INTEGER NOT NULL REFERENCES group_act (id),
    task_group INTEGER NOT NULL REFERENCES task_group (id),
    before_act TEXT CHECK (before_act IN ('proposed', 'confirmed', 'settled', 'dissolved')),
    after_act TEXT NOT NULL CHECK (after_act IN ('proposed', 'confirmed', 'settled', 'dissolved')),
    PRIMARY KEY (act, task_group)
);
CREATE INDEX group_act_state_group ON group_act_state (task_group, act);

-- A request's Idempotency-Key, with its encrypted response for replay.
CREATE TABLE idempotency_key (
    account INTEGER NOT NULL REFERENCES account (id),
    key_hash TEXT NOT NULL,
    fingerprint TEXT NOT NULL,
    claim TEXT NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('claimed', 'applied', 'answered')),
    answer TEXT,
    due_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    withdrawn INTEGER NOT NULL DEFAULT 0 CHECK (withdrawn IN (0, 1)),
    PRIMARY KEY (account, key_hash),
    CHECK ((state = 'answered') = (answer IS NOT NULL))
);
CREATE INDEX idempotency_expiry ON idempotency_key (expires_at);

-- An account's link to a single sign-on provider.
CREATE TABLE identity (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    account INTEGER NOT NULL REFERENCES account (id),
    issuer TEXT NOT NULL,
    subject TEXT NOT NULL,
    connected_at INTEGER NOT NULL,
    UNIQUE (issuer, subject)
);
CREATE INDEX identity_account ON identity (account, id);

-- A pending invitation to a project.
CREATE TABLE invitation (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    token_hash TEXT NOT NULL UNIQUE,
    project INTEGER NOT NULL REFERENCES project (id),
    role TEXT NOT NULL CHECK (role IN ('viewer', 'annotator', 'reviewer', 'manager', 'owner')),
    created_by INTEGER NOT NULL REFERENCES account (id),
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    invitee TEXT,
    uses_left INTEGER
);
CREATE INDEX invitation_project ON invitation (project, id);

-- Background work: chunking a source, captioning a file, or measuring, exporting or training on a version.
CREATE TABLE job (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    kind TEXT NOT NULL CHECK (kind IN ('chunk', 'measure', 'export', 'train', 'caption')),
    source INTEGER REFERENCES source (id),
    version INTEGER REFERENCES version (id),
    format TEXT,
    failure TEXT,
    created_at INTEGER NOT NULL,
    started_at INTEGER,
    finished_at INTEGER,
    state TEXT NOT NULL DEFAULT 'queued' CHECK (state IN ('queued', 'running', 'done', 'failed', 'cancelled')),
    attempt INTEGER NOT NULL DEFAULT 0 CHECK (attempt >= 0),
    failures INTEGER NOT NULL DEFAULT 0 CHECK (failures >= 0),
    due_at INTEGER NOT NULL DEFAULT 0,
    worker TEXT,
    stage TEXT,
    progress REAL NOT NULL DEFAULT 0 CHECK (progress >= 0 AND progress <= 1),
    export_name TEXT,
    options TEXT,
    verdict TEXT,
    gate TEXT,
    result_deleted_at INTEGER,
    CHECK ((kind = 'chunk') = (source IS NOT NULL)),
    CHECK ((kind IN ('chunk', 'caption')) = (version IS NULL))
);
CREATE INDEX job_caption_start ON job (project, started_at) WHERE kind = 'caption';
CREATE INDEX job_project ON job (project, id);
CREATE INDEX job_source ON job (source) WHERE source IS NOT NULL;
CREATE INDEX job_version ON job (version, id) WHERE version IS NOT NULL;
CREATE INDEX job_waiting ON job (id) WHERE state IN ('queued', 'running');

-- Somebody who has used a team link, and waits for approval.
CREATE TABLE join_request (
    project INTEGER NOT NULL REFERENCES project (id),
    account INTEGER NOT NULL REFERENCES account (id),
    created_at INTEGER NOT NULL,
    PRIMARY KEY (project, account)
);
CREATE INDEX join_request_account ON join_request (account);

-- One set of instructions of a chat model, and the name of the predictions that it made with them.
CREATE TABLE judge_version (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    judge TEXT NOT NULL,
    number INTEGER NOT NULL CHECK (number > 0),
    model TEXT NOT NULL,
    prompt TEXT,
    guidelines TEXT NOT NULL,
    instructions TEXT NOT NULL,
    fields TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    UNIQUE (project, model)
);

-- What a label means, as annotators read it beside the label.
CREATE TABLE label_description (
    project INTEGER NOT NULL REFERENCES project (id),
    label TEXT NOT NULL,
    description TEXT NOT NULL,
    PRIMARY KEY (project, label)
);

-- Settled tasks per quarter of an hour. Triggers keep it.
CREATE TABLE label_tally (
    project INTEGER NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    period INTEGER NOT NULL,
    writer INTEGER NOT NULL,
    labels INTEGER NOT NULL,
    bulk INTEGER NOT NULL,
    PRIMARY KEY (project, period, writer)
);

-- Counts of failed logins, for throttling.
CREATE TABLE login_failure (
    key TEXT PRIMARY KEY,
    count INTEGER NOT NULL,
    last_at INTEGER NOT NULL
);
CREATE INDEX login_failure_age ON login_failure (last_at);

-- Where this database's files are stored.
CREATE TABLE media_location (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    name TEXT NOT NULL,
    restored INTEGER NOT NULL DEFAULT 0
);

-- This deployment's ID, and the ownership marker that it last wrote to its storage.
CREATE TABLE media_mark (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    deployment TEXT NOT NULL,
    place TEXT NOT NULL,
    turn TEXT,
    next_turn TEXT,
    swept_at INTEGER,
    taken_at INTEGER
);

-- The skills of a member, which allocations can ask for.
CREATE TABLE member_skill (
    project INTEGER NOT NULL,
    account INTEGER NOT NULL,
    skill TEXT NOT NULL,
    PRIMARY KEY (project, account, skill),
    FOREIGN KEY (account, project) REFERENCES membership (account, project) ON DELETE CASCADE
);

-- A user's role in a project.
CREATE TABLE membership (
    account INTEGER NOT NULL REFERENCES account (id),
    project INTEGER NOT NULL REFERENCES project (id),
    role TEXT NOT NULL CHECK (role IN ('viewer', 'annotator', 'reviewer', 'manager', 'owner')),
    since INTEGER NOT NULL,
    PRIMARY KEY (account, project)
);
CREATE INDEX membership_project ON membership (project, account);

-- The model that a project is connected to, with its limits and prices.
CREATE TABLE model (
    project INTEGER PRIMARY KEY REFERENCES project (id),
    api TEXT NOT NULL CHECK (api IN ('transcriptions', 'chat', 'label-studio')),
    url TEXT NOT NULL,
    name TEXT NOT NULL,
    version TEXT,
    prompt TEXT,
    label_config TEXT,
    requests_per_minute INTEGER CHECK (requests_per_minute > 0),
    concurrency INTEGER NOT NULL CHECK (concurrency > 0),
    timeout INTEGER NOT NULL CHECK (timeout > 0),
    batch_size INTEGER NOT NULL CHECK (batch_size > 0),
    window_seconds INTEGER NOT NULL CHECK (window_seconds >= 0),
    spending_limit REAL CHECK (spending_limit >= 0),
    currency TEXT NOT NULL,
    request_price REAL NOT NULL CHECK (request_price >= 0),
    audio_price REAL NOT NULL CHECK (audio_price >= 0),
    input_price REAL NOT NULL CHECK (input_price >= 0),
    output_price REAL NOT NULL CHECK (output_price >= 0),
    sealed_key TEXT,
    key_variable TEXT,
    quorum_url TEXT,
    automatic INTEGER NOT NULL CHECK (automatic IN (0, 1)),
    max_tokens INTEGER CHECK (max_tokens > 0),
    reasons INTEGER NOT NULL DEFAULT 0 CHECK (reasons IN (0, 1)),
    all_chunks INTEGER NOT NULL DEFAULT 0,
    CHECK (sealed_key IS NULL OR key_variable IS NULL)
);

-- When each model first predicted in a project.
CREATE TABLE model_debut (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    name TEXT NOT NULL,
    predicted_at INTEGER NOT NULL,
    UNIQUE (project, name)
);
CREATE INDEX model_debut_order ON model_debut (project, predicted_at, id);

-- A file of a trained model, with the size and hash that it was stored with.
CREATE TABLE model_file (
    job INTEGER NOT NULL REFERENCES job (id),
    name TEXT NOT NULL,
    bytes INTEGER NOT NULL CHECK (bytes >= 0),
    sha256 TEXT NOT NULL,
    PRIMARY KEY (job, name)
);

-- One pass of a model over tasks, with its lease, progress and cost.
CREATE TABLE model_run (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    state TEXT NOT NULL CHECK (state IN ('queued', 'running', 'done', 'failed', 'cancelled')),
    automatic INTEGER NOT NULL CHECK (automatic IN (0, 1)),
    paid INTEGER NOT NULL DEFAULT 0 CHECK (paid IN (0, 1)),
    first_task INTEGER NOT NULL,
    max_tasks INTEGER CHECK (max_tasks > 0),
    model TEXT,
    attempt INTEGER NOT NULL DEFAULT 0,
    failures INTEGER NOT NULL DEFAULT 0,
    leased_until INTEGER,
    audio_token_hash TEXT,
    tasks INTEGER,
    predicted INTEGER NOT NULL DEFAULT 0,
    empty INTEGER NOT NULL DEFAULT 0,
    failed INTEGER NOT NULL DEFAULT 0,
    requests INTEGER NOT NULL DEFAULT 0,
    audio_seconds REAL NOT NULL DEFAULT 0,
    input_tokens INTEGER NOT NULL DEFAULT 0,
    output_tokens INTEGER NOT NULL DEFAULT 0,
    cost REAL NOT NULL DEFAULT 0,
    problem TEXT,
    problem_status INTEGER,
    problem_detail TEXT,
    retry_at INTEGER,
    created_at INTEGER NOT NULL,
    finished_at INTEGER,
    downloaded REAL,
    silent INTEGER NOT NULL DEFAULT 0,
    scope TEXT NOT NULL DEFAULT 'waiting' CHECK (scope IN ('waiting', 'labeled', 'all')),
    first_model TEXT
);
CREATE INDEX model_run_leased ON model_run (project) WHERE leased_until IS NOT NULL;
CREATE INDEX model_run_project ON model_run (project, id);
CREATE UNIQUE INDEX model_run_queued ON model_run (project) WHERE state = 'queued' AND automatic = 1;
CREATE UNIQUE INDEX model_run_running ON model_run (project) WHERE state = 'running';
CREATE INDEX model_run_unfinished ON model_run (project, id) WHERE state IN ('queued', 'running');

-- What became of asking a model about a task.
CREATE TABLE model_task (
    task INTEGER NOT NULL REFERENCES task (id) ON DELETE CASCADE,
    model TEXT NOT NULL,
    project INTEGER NOT NULL REFERENCES project (id),
    run INTEGER NOT NULL REFERENCES model_run (id),
    outcome TEXT NOT NULL CHECK (outcome IN ('sent', 'predicted', 'empty', 'failed')),
    problem TEXT,
    problem_status INTEGER,
    problem_detail TEXT,
    PRIMARY KEY (task, model),
    CHECK ((outcome = 'failed') = (problem IS NOT NULL))
);
CREATE INDEX model_task_failed ON model_task (project, model, task) WHERE outcome = 'failed';
CREATE INDEX model_task_run ON model_task (run);
CREATE INDEX model_task_sent ON model_task (project) WHERE outcome = 'sent';

-- What a model may label within an error budget, as one look at the sample found it.
CREATE TABLE offer (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    model TEXT NOT NULL,
    budget REAL NOT NULL CHECK (budget > 0 AND budget < 1),
    look INTEGER NOT NULL,
    project_tasks INTEGER NOT NULL,
    sample_size INTEGER NOT NULL,
    is_declared INTEGER NOT NULL CHECK (is_declared IN (0, 1)),
    threshold REAL CHECK (threshold >= 0 AND threshold <= 1),
    group_limit INTEGER CHECK (group_limit > 0),
    first_prediction INTEGER NOT NULL,
    last_prediction INTEGER NOT NULL,
    max_errors INTEGER NOT NULL,
    stamp TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    last_task INTEGER NOT NULL DEFAULT 0,
    spare_errors INTEGER,
    choices INTEGER NOT NULL DEFAULT 1 CHECK (choices > 0)
);
CREATE INDEX offer_project ON offer (project, id);

-- An offer's tasks by predicted label, and the errors among the sample's tasks that it would take.
CREATE TABLE offer_label (
    offer INTEGER NOT NULL REFERENCES offer (id),
    label TEXT NOT NULL,
    tasks INTEGER NOT NULL,
    compared INTEGER NOT NULL,
    wrong INTEGER NOT NULL,
    PRIMARY KEY (offer, label)
);

-- The sample's predictions on which an offer's bound rests.
CREATE TABLE offer_prediction (
    offer INTEGER NOT NULL REFERENCES offer (id),
    prediction INTEGER NOT NULL REFERENCES prediction (id) ON DELETE CASCADE,
    PRIMARY KEY (offer, prediction)
);
CREATE INDEX offer_prediction_prediction ON offer_prediction (prediction);

-- The unfinished bulk actions, renames, copies and erasures, in the order in which they take effect.
CREATE TABLE operation (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    kind TEXT NOT NULL CHECK (kind IN ('action', 'relabeling', 'copy', 'erasure', 'sampling', 'ordering', 'conversion', 'deciding')),
    subject INTEGER NOT NULL,
    speaker TEXT,
    source INTEGER,
    last_task INTEGER NOT NULL DEFAULT 0
);
CREATE INDEX operation_project ON operation (project, kind);

-- How far the overwriting of SQLite's unused space has come after an erasure.
CREATE TABLE page_scrub (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    next_page INTEGER NOT NULL CHECK (next_page >= 1),
    again INTEGER NOT NULL CHECK (again IN (0, 1))
);

-- A time in which a person is served no tasks, and their answers to unsettled ones do not count.
CREATE TABLE pause (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    annotator INTEGER NOT NULL REFERENCES account (id),
    reason TEXT NOT NULL CHECK (reason IN ('gold', 'manager')),
    created_at INTEGER NOT NULL,
    last_annotation INTEGER NOT NULL,
    lifted_at INTEGER,
    lifted_by INTEGER REFERENCES account (id),
    CHECK ((lifted_at IS NULL) = (lifted_by IS NULL))
);
CREATE INDEX pause_annotator ON pause (annotator, project);
CREATE UNIQUE INDEX pause_open ON pause (project, annotator) WHERE lifted_at IS NULL;

-- A model's answer to a task.
CREATE TABLE prediction (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    task INTEGER NOT NULL REFERENCES task (id),
    model TEXT NOT NULL,
    label TEXT NOT NULL,
    answer_key TEXT NOT NULL,
    score REAL CHECK (score >= 0 AND score <= 1),
    entropy REAL CHECK (entropy >= 0 AND entropy <= 1),
    margin REAL CHECK (margin >= 0 AND margin <= 1),
    created_at INTEGER NOT NULL,
    words TEXT,
    reason TEXT,
    CHECK ((entropy IS NULL) = (margin IS NULL))
);
CREATE INDEX prediction_task ON prediction (task, id);

-- A user's settings for the pages.
CREATE TABLE preference (
    account INTEGER NOT NULL REFERENCES account (id),
    name TEXT NOT NULL,
    value TEXT NOT NULL,
    PRIMARY KEY (account, name)
);

-- A project and its settings.
CREATE TABLE project (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    name TEXT NOT NULL UNIQUE,
    guidelines TEXT NOT NULL,
    agree INTEGER NOT NULL,
    max_answers INTEGER NOT NULL,
    normalisation INTEGER NOT NULL,
    min_chunk REAL NOT NULL,
    max_chunk REAL NOT NULL,
    pause REAL NOT NULL,
    created_at INTEGER NOT NULL,
    order_seed TEXT NOT NULL DEFAULT '0',
    own_uploads INTEGER NOT NULL DEFAULT 1 CHECK (own_uploads IN (0, 1)),
    experts INTEGER NOT NULL DEFAULT 1 CHECK (experts IN (1, 2)),
    tolerance INTEGER NOT NULL DEFAULT 0 CHECK (tolerance >= 0),
    overlap REAL NOT NULL DEFAULT 0.5 CHECK (overlap > 0 AND overlap <= 1),
    task_order TEXT NOT NULL DEFAULT 'sequential' CHECK (task_order IN ('sequential', 'random', 'entropy', 'margin')),
    prefill INTEGER NOT NULL DEFAULT 0 CHECK (prefill IN (0, 1)),
    gold_rate REAL NOT NULL DEFAULT 0 CHECK (gold_rate >= 0 AND gold_rate <= 1),
    gold_feedback INTEGER NOT NULL DEFAULT 0 CHECK (gold_feedback IN (0, 1)),
    gold_accuracy REAL CHECK (gold_accuracy >= 0 AND gold_accuracy <= 1),
    gold_answers INTEGER NOT NULL DEFAULT 10 CHECK (gold_answers >= 1),
    gold_secret INTEGER NOT NULL DEFAULT 0,
    archived_at INTEGER,
    deleted_at INTEGER,
    deleted_name TEXT CHECK ((deleted_name IS NULL) = (deleted_at IS NULL)),
    purge_stage TEXT CHECK (purge_stage IS NULL OR (purge_stage IN ('begun', 'done') AND deleted_at IS NOT NULL)),
    holdout REAL CHECK (holdout >= 0 AND holdout <= 1) NOT NULL DEFAULT 0,
    kind TEXT NOT NULL DEFAULT 'transcription',
    match_rule TEXT NOT NULL DEFAULT 'answer',
    scale_lowest INTEGER,
    scale_highest INTEGER CHECK ((kind = 'rating') = (scale_highest IS NOT NULL) AND (scale_lowest IS NULL) = (scale_highest IS NULL)),
    form TEXT CHECK (form IS NULL OR kind = 'form'),
    similarity REAL NOT NULL DEFAULT 0 CHECK (similarity >= 0 AND similarity <= 1),
    spares_field_files INTEGER NOT NULL DEFAULT 0,
    was_ordered_by_model INTEGER NOT NULL DEFAULT 0,
    prefill_is_implied INTEGER NOT NULL DEFAULT 0,
    holdout_is_implied INTEGER NOT NULL DEFAULT 0,
    CHECK (agree >= 1 AND agree <= max_answers)
);

-- The kinds of error that a project's experts can note.
CREATE TABLE project_error_kind (
    project INTEGER NOT NULL REFERENCES project (id),
    ordinal INTEGER NOT NULL,
    name TEXT NOT NULL,
    PRIMARY KEY (project, ordinal),
    UNIQUE (project, name)
);

-- The labels that can be chosen, in order.
CREATE TABLE project_label (
    project INTEGER NOT NULL REFERENCES project (id),
    ordinal INTEGER NOT NULL,
    label TEXT NOT NULL,
    PRIMARY KEY (project, ordinal),
    UNIQUE (project, label)
);

-- A project's own question, and the words at the ends of its scale.
CREATE TABLE project_wording (
    project INTEGER PRIMARY KEY REFERENCES project (id),
    question TEXT NOT NULL,
    lowest_rating TEXT NOT NULL,
    highest_rating TEXT NOT NULL
);

-- A project's random sample: the share that is drawn, by group or by task. task.sample marks its members.
CREATE TABLE random_sample (
    project INTEGER PRIMARY KEY REFERENCES project (id),
    share REAL NOT NULL CHECK (share >= 0 AND share <= 1),
    unit TEXT NOT NULL CHECK (unit IN ('group', 'task')),
    comes_first INTEGER NOT NULL CHECK (comes_first IN (0, 1)),
    draw INTEGER NOT NULL DEFAULT 0,
    revision INTEGER NOT NULL DEFAULT 0,
    deleted_drawn INTEGER NOT NULL DEFAULT 0,
    deleted_drawn_units INTEGER NOT NULL DEFAULT 0,
    deleted_units INTEGER NOT NULL DEFAULT 0,
    is_draw_known INTEGER NOT NULL DEFAULT 1,
    deleted_excused INTEGER NOT NULL DEFAULT 0
);

-- A prediction as it was before its label was renamed or merged, for comparing with earlier versions.
CREATE TABLE relabeled_prediction (
    prediction INTEGER NOT NULL REFERENCES prediction (id) ON DELETE CASCADE,
    version INTEGER NOT NULL REFERENCES version (id) ON DELETE CASCADE,
    answer_key TEXT NOT NULL,
    PRIMARY KEY (prediction, version)
);

-- The progress of rewriting answers after labels were renamed or merged. Replacing a spelling adds finished rows.
CREATE TABLE relabeling (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    manager INTEGER NOT NULL REFERENCES account (id),
    merges INTEGER NOT NULL CHECK (merges IN (0, 1)),
    last_chunk INTEGER NOT NULL DEFAULT 0,
    finished_at INTEGER
);
CREATE INDEX relabeling_project ON relabeling (project, id);
CREATE UNIQUE INDEX relabeling_unfinished ON relabeling (project) WHERE finished_at IS NULL;

-- The label that a correction, a discard or a request for votes replaced, for undoing it.
CREATE TABLE replaced_label (
    correction INTEGER PRIMARY KEY REFERENCES adjudication (id) ON DELETE CASCADE,
    task INTEGER NOT NULL REFERENCES task (id),
    label TEXT NOT NULL,
    answer_key TEXT NOT NULL,
    support INTEGER NOT NULL,
    votes INTEGER NOT NULL,
    method TEXT NOT NULL,
    decided_at INTEGER NOT NULL
);
CREATE INDEX replaced_label_task ON replaced_label (task);

-- A pending link for choosing a new password.
CREATE TABLE reset_link (
    account INTEGER PRIMARY KEY REFERENCES account (id),
    token_hash TEXT NOT NULL UNIQUE,
    created_by INTEGER NOT NULL REFERENCES account (id),
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    CHECK (created_by <> account)
);

-- After how many new labels a project announces that its model should be retrained.
CREATE TABLE retraining (
    project INTEGER PRIMARY KEY REFERENCES project (id),
    threshold INTEGER CHECK (threshold > 0),
    model INTEGER NOT NULL DEFAULT 0,
    announced INTEGER NOT NULL DEFAULT 0 CHECK (announced >= 0)
);

-- An erasure or revocation that is repeated after a restore, and whether the log outside has it yet.
CREATE TABLE revocation (
    key TEXT PRIMARY KEY,
    entry TEXT NOT NULL,
    expires_at INTEGER,
    listed INTEGER NOT NULL CHECK (listed IN (0, 1))
);
CREATE INDEX revocation_unlisted ON revocation (key) WHERE listed = 0;

-- The different looks at a project's sample, which share the risk of the error budget.
CREATE TABLE sample_look (
    project INTEGER NOT NULL REFERENCES project (id),
    number INTEGER NOT NULL CHECK (number > 0),
    evidence TEXT NOT NULL,
    PRIMARY KEY (project, number)
);

-- The migrations that were applied.
CREATE TABLE schema_version (
    version INTEGER NOT NULL
);

-- The hash of a login's token.
CREATE TABLE session (
    token_hash TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES account (id),
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL
);
CREATE INDEX session_expiry ON session (expires_at);

-- The label that a task had before it was opened again for added questions. It stands for `questions`.
CREATE TABLE settled_part (
    task INTEGER PRIMARY KEY REFERENCES task (id),
    questions INTEGER NOT NULL,
    label TEXT NOT NULL,
    answer_key TEXT NOT NULL,
    support INTEGER NOT NULL,
    votes INTEGER NOT NULL,
    method TEXT NOT NULL,
    decided_at INTEGER NOT NULL
);

-- An uploaded file or an imported table.
CREATE TABLE source (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    filename TEXT NOT NULL,
    sha256 TEXT NOT NULL,
    bytes INTEGER NOT NULL CHECK (bytes > 0),
    kind TEXT CHECK (kind IN ('audio', 'text')),
    state TEXT NOT NULL CHECK (state IN ('queued', 'chunking', 'ready', 'failed')),
    failure TEXT,
    group_name TEXT,
    language TEXT,
    licence TEXT,
    consent TEXT,
    duration REAL,
    created_at INTEGER NOT NULL,
    uploader INTEGER REFERENCES account (id),
    origin TEXT NOT NULL DEFAULT 'upload' CHECK (origin IN ('upload', 'import')),
    media_erased_at INTEGER,
    cutting TEXT NOT NULL DEFAULT 'pauses' CHECK (cutting IN ('pauses', 'whole', 'segments', 'lines')),
    splits_channels INTEGER NOT NULL DEFAULT 0 CHECK (splits_channels IN (0, 1)),
    blob_erased_at INTEGER,
    warnings TEXT,
    import_as TEXT,
    import_cut TEXT,
    import_model TEXT,
    import_author TEXT,
    waits_for TEXT CHECK (waits_for IN ('recording', 'timed_words')),
    omits_private INTEGER NOT NULL DEFAULT 0,
    audio_stream INTEGER CHECK (audio_stream >= 0),
    detected_language TEXT,
    last_outdated_prediction INTEGER NOT NULL DEFAULT 0,
    UNIQUE (project, sha256)
);
CREATE INDEX source_content ON source (sha256);
CREATE INDEX source_other_language ON source (project, language, detected_language) WHERE detected_language <> language;
CREATE INDEX source_waiting ON source (project) WHERE waits_for = 'timed_words';

-- The names of a table's other columns, for filters.
CREATE TABLE source_column (
    source INTEGER NOT NULL REFERENCES source (id) ON DELETE CASCADE,
    name TEXT NOT NULL,
    PRIMARY KEY (source, name)
);

-- The progress of copying a source into a copy of its project.
CREATE TABLE source_copy (
    source INTEGER PRIMARY KEY REFERENCES source (id) ON DELETE CASCADE,
    original INTEGER NOT NULL REFERENCES source (id) ON DELETE CASCADE,
    last_ordinal INTEGER NOT NULL DEFAULT -1
);
CREATE INDEX source_copy_original ON source_copy (original);

-- The columns of an imported table in their order, for downloading it with its labels.
CREATE TABLE source_header (
    source INTEGER NOT NULL REFERENCES source (id) ON DELETE CASCADE,
    ordinal INTEGER NOT NULL,
    name TEXT NOT NULL,
    role TEXT CHECK (role IN ('text', 'a', 'b')),
    PRIMARY KEY (source, ordinal)
);

-- Where to cut a recording, until its chunk job has run.
CREATE TABLE source_segment (
    source INTEGER NOT NULL REFERENCES source (id) ON DELETE CASCADE,
    ordinal INTEGER NOT NULL,
    start_time REAL NOT NULL,
    end_time REAL NOT NULL,
    channel INTEGER,
    item TEXT,
    speaker TEXT,
    group_name TEXT,
    metadata TEXT,
    PRIMARY KEY (source, ordinal)
);

-- A decision that some tasks share a split in every later version.
CREATE TABLE split_tie (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    finding TEXT,
    created_at INTEGER NOT NULL
);
CREATE INDEX split_tie_project ON split_tie (project, id);

-- A task of a tie. Those with the same cluster belong together.
CREATE TABLE split_tie_task (
    tie INTEGER NOT NULL REFERENCES split_tie (id) ON DELETE CASCADE,
    cluster INTEGER NOT NULL,
    task INTEGER NOT NULL REFERENCES task (id) ON DELETE CASCADE,
    PRIMARY KEY (tie, cluster, task)
);
CREATE INDEX split_tie_task_task ON split_tie_task (task);

-- A task of the random sample, with its lease and then its finding.
CREATE TABLE spot_check (
    task INTEGER PRIMARY KEY REFERENCES task (id) ON DELETE CASCADE,
    project INTEGER NOT NULL REFERENCES project (id),
    draw INTEGER NOT NULL,
    reviewer INTEGER REFERENCES account (id),
    leased_until INTEGER NOT NULL DEFAULT 0,
    checked_at INTEGER,
    method TEXT,
    correction INTEGER REFERENCES adjudication (id) ON DELETE CASCADE,
    CHECK ((checked_at IS NULL) = (method IS NULL)),
    CHECK (checked_at IS NULL OR reviewer IS NOT NULL),
    CHECK (correction IS NULL OR checked_at IS NOT NULL)
);
CREATE INDEX spot_check_correction ON spot_check (correction) WHERE correction IS NOT NULL;
CREATE INDEX spot_check_done ON spot_check (project, checked_at) WHERE checked_at IS NOT NULL;
CREATE INDEX spot_check_leased ON spot_check (project, reviewer) WHERE checked_at IS NULL AND reviewer IS NOT NULL;
CREATE INDEX spot_check_waiting ON spot_check (project, draw, task) WHERE checked_at IS NULL;

-- A project's share of spot checks, and how far its tasks have been drawn from.
CREATE TABLE spot_check_sample (
    project INTEGER PRIMARY KEY REFERENCES project (id) ON DELETE CASCADE,
    share REAL NOT NULL CHECK (share >= 0 AND share <= 1),
    seed INTEGER NOT NULL,
    drawn_through INTEGER NOT NULL
);

-- A project's quota, requirements for uploads, and retention.
CREATE TABLE storage_rule (
    project INTEGER PRIMARY KEY REFERENCES project (id),
    quota INTEGER CHECK (quota >= 0),
    types TEXT NOT NULL DEFAULT '',
    needs_consent INTEGER NOT NULL DEFAULT 0 CHECK (needs_consent IN (0, 1)),
    needs_licence INTEGER NOT NULL DEFAULT 0 CHECK (needs_licence IN (0, 1)),
    media_days INTEGER CHECK (media_days >= 0),
    media_after TEXT NOT NULL DEFAULT 'settled' CHECK (media_after IN ('settled', 'frozen')),
    draft_days INTEGER CHECK (draft_days >= 0),
    export_days INTEGER CHECK (export_days >= 0)
);

-- The measured size of a folder or of some rows, which holds while its stamp is unchanged.
CREATE TABLE stored_size (
    name TEXT NOT NULL,
    project INTEGER NOT NULL REFERENCES project (id),
    stamp TEXT NOT NULL,
    files INTEGER NOT NULL,
    bytes INTEGER NOT NULL,
    PRIMARY KEY (name, project)
);

-- A chunk's state in labeling, with the counters and the order by which it is served.
CREATE TABLE task (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    chunk INTEGER NOT NULL REFERENCES chunk (id),
    state TEXT NOT NULL CHECK (state = 'open' OR state = 'settled' OR state = 'contested'),
    answers INTEGER NOT NULL CHECK (answers >= 0),
    leases INTEGER NOT NULL CHECK (leases >= 0),
    wanted INTEGER NOT NULL CHECK (wanted >= 0),
    max_answers INTEGER NOT NULL,
    barred INTEGER NOT NULL DEFAULT 0,
    position INTEGER NOT NULL DEFAULT 0,
    turn INTEGER,
    discarded INTEGER NOT NULL DEFAULT 0 CHECK (discarded = 0 OR (discarded = 1 AND state = 'contested')),
    item TEXT,
    gold INTEGER NOT NULL DEFAULT 0 CHECK (gold IN (0, 1)),
    allocation INTEGER NOT NULL DEFAULT 0,
    answered_at INTEGER,
    extra_agree INTEGER NOT NULL DEFAULT 0,
    second_look INTEGER,
    sample INTEGER NOT NULL DEFAULT 0,
    questions INTEGER NOT NULL DEFAULT 1,
    conversion INTEGER NOT NULL DEFAULT 0,
    number INTEGER NOT NULL DEFAULT 0,
    UNIQUE (project, chunk),
    CHECK (answers + leases <= max_answers),
    CHECK (state <> 'settled' OR leases = 0)
);
CREATE INDEX task_allocated ON task (allocation, gold, state, discarded) WHERE allocation <> 0;
CREATE INDEX task_begun ON task (project, allocation, turn) WHERE turn IS NOT NULL AND state = 'open' AND leases < wanted;
CREATE INDEX task_chunk ON task (chunk);
CREATE INDEX task_excluded ON task (project, id) WHERE sample = 2;
CREATE INDEX task_fresh ON task (project, allocation, barred, position, id) WHERE turn IS NULL AND state = 'open';
CREATE INDEX task_gold ON task (project, id) WHERE gold = 1;
CREATE UNIQUE INDEX task_item ON task (project, item) WHERE item IS NOT NULL;
CREATE INDEX task_sampled ON task (project, id) WHERE sample = 1;
CREATE INDEX task_search ON task (project, id, chunk) WHERE chunk <> 0;
CREATE INDEX task_state ON task (project, state, discarded, id);

-- An expert's action on any number of tasks, and how far it has been applied or undone.
CREATE TABLE task_action (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    expert INTEGER NOT NULL REFERENCES account (id),
    action TEXT NOT NULL CHECK (action IN ('discard', 'label', 'more_votes', 'serve_again', 'replace_spelling', 'reopen')),
    label TEXT NOT NULL,
    votes INTEGER CHECK (votes > 0),
    note TEXT NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('selecting', 'applying', 'applied', 'undoing', 'undone')),
    missing INTEGER NOT NULL DEFAULT 0,
    last_task INTEGER NOT NULL DEFAULT 0,
    created_at INTEGER NOT NULL,
    undone_by INTEGER REFERENCES account (id)
);
CREATE INDEX task_action_project ON task_action (project, id);

-- A task of such an action, and what became of it.
CREATE TABLE task_action_item (
    task_action INTEGER NOT NULL REFERENCES task_action (id),
    task INTEGER NOT NULL REFERENCES task (id),
    outcome TEXT NOT NULL,
    adjudication INTEGER,
    PRIMARY KEY (task_action, task)
);
CREATE INDEX task_action_item_outcome ON task_action_item (task_action, outcome, task);
CREATE INDEX task_action_item_task ON task_action_item (task);

-- A skip that such an action ended, for undoing it.
CREATE TABLE task_action_skip (
    task INTEGER NOT NULL REFERENCES task (id),
    task_action INTEGER NOT NULL REFERENCES task_action (id),
    annotator INTEGER NOT NULL REFERENCES account (id),
    PRIMARY KEY (task, task_action, annotator)
);

-- The last number that a project has given to a task.
CREATE TABLE task_counter (
    project INTEGER PRIMARY KEY REFERENCES project (id),
    last_number INTEGER NOT NULL CHECK (last_number >= 0)
);

-- Similar tasks that an expert can label together.
CREATE TABLE task_group (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    basis TEXT NOT NULL CHECK (basis IN ('text', 'answer')),
    state TEXT NOT NULL CHECK (state IN ('proposed', 'confirmed', 'settled', 'dissolved')),
    revision INTEGER NOT NULL DEFAULT 0,
    created_at INTEGER NOT NULL
);
CREATE INDEX task_group_project ON task_group (project, state, id);

-- The group that a task is in.
CREATE TABLE task_group_member (
    task INTEGER PRIMARY KEY REFERENCES task (id),
    task_group INTEGER NOT NULL REFERENCES task_group (id)
);
CREATE INDEX task_group_member_group ON task_group_member (task_group, task);

-- The embedding of a task's texts, which the built-in model would otherwise compute for every training.
CREATE TABLE task_vector (
    task INTEGER PRIMARY KEY REFERENCES task (id) ON DELETE CASCADE,
    stamp TEXT NOT NULL,
    vector TEXT NOT NULL
);

-- Tasks whose text or label has changed since their segment of the text index was built.
CREATE TABLE text_change (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    segment INTEGER NOT NULL REFERENCES text_segment (id),
    task INTEGER NOT NULL
);
CREATE INDEX text_change_segment ON text_change (segment);

-- A page of a segment's Bloom filters.
CREATE TABLE text_filter (
    segment INTEGER NOT NULL REFERENCES text_segment (id),
    page INTEGER NOT NULL,
    masks TEXT NOT NULL,
    PRIMARY KEY (segment, page)
);

-- The part of the text index for a project's tasks in a range of 4,096 IDs. Without pages, it is not built yet.
CREATE TABLE text_segment (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    number INTEGER NOT NULL,
    stamp INTEGER NOT NULL,
    has_labels INTEGER NOT NULL CHECK (has_labels IN (0, 1)),
    pages INTEGER CHECK (pages > 0),
    revision INTEGER NOT NULL DEFAULT 0,
    UNIQUE (project, number)
);

-- The settings and the result of a job that trains a speech model.
CREATE TABLE training (
    job INTEGER PRIMARY KEY REFERENCES job (id),
    base_model TEXT NOT NULL,
    epochs INTEGER NOT NULL CHECK (epochs > 0),
    max_steps INTEGER CHECK (max_steps > 0),
    learning_rate REAL NOT NULL CHECK (learning_rate >= 0),
    train_clips INTEGER NOT NULL,
    train_seconds REAL NOT NULL,
    test_clips INTEGER NOT NULL,
    test_seconds REAL NOT NULL,
    estimated_seconds INTEGER NOT NULL,
    megabytes INTEGER,
    result TEXT,
    result_without_quotes TEXT,
    removed TEXT CHECK (removed IN ('deleted', 'erased')),
    validation_clips INTEGER NOT NULL DEFAULT 0
);

-- Labels from people, by the model whose prediction the task had. Triggers keep it.
CREATE TABLE training_tally (
    project INTEGER NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    model INTEGER NOT NULL,
    writer INTEGER NOT NULL,
    labels INTEGER NOT NULL,
    PRIMARY KEY (project, model, writer)
);

-- The tags and the glossary that a project offers to transcribers.
CREATE TABLE transcription_aid (
    project INTEGER PRIMARY KEY REFERENCES project (id) ON DELETE CASCADE,
    tags TEXT NOT NULL DEFAULT '',
    speaker_tags TEXT NOT NULL DEFAULT '',
    glossary TEXT NOT NULL DEFAULT '',
    suggests_settled_words INTEGER NOT NULL DEFAULT 1 CHECK (suggests_settled_words IN (0, 1))
);

-- An answer that is kept but is no vote: late, corrected, withdrawn or returned.
CREATE TABLE uncounted_answer (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    task INTEGER NOT NULL REFERENCES task (id),
    annotator INTEGER NOT NULL REFERENCES account (id),
    answer TEXT NOT NULL,
    reason TEXT NOT NULL CHECK (reason IN ('late', 'corrected', 'withdrawn', 'returned')),
    submitted_at INTEGER NOT NULL,
    recorded_at INTEGER NOT NULL,
    questions INTEGER NOT NULL DEFAULT 1
);
CREATE INDEX uncounted_answer_author ON uncounted_answer (project, annotator, reason, id);
CREATE INDEX uncounted_answer_task ON uncounted_answer (task, id);

-- A resumable upload and how much of it has arrived.
CREATE TABLE upload (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    uploader INTEGER NOT NULL REFERENCES account (id),
    filename TEXT NOT NULL,
    group_name TEXT,
    language TEXT,
    licence TEXT,
    consent TEXT,
    sha256 TEXT,
    length INTEGER NOT NULL CHECK (length > 0),
    position INTEGER NOT NULL DEFAULT 0,
    source INTEGER REFERENCES source (id),
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    cutting TEXT NOT NULL DEFAULT 'pauses' CHECK (cutting IN ('pauses', 'whole', 'segments', 'lines')),
    splits_channels INTEGER NOT NULL DEFAULT 0 CHECK (splits_channels IN (0, 1)),
    import_as TEXT,
    import_cut TEXT,
    import_model TEXT,
    import_author TEXT,
    audio_stream INTEGER CHECK (audio_stream >= 0),
    CHECK (position >= 0 AND position <= length),
    CHECK ((position = length) = (source IS NOT NULL))
);
CREATE INDEX upload_expiry ON upload (expires_at);
CREATE INDEX upload_project ON upload (project) WHERE source IS NULL;
CREATE INDEX upload_source ON upload (source) WHERE source IS NOT NULL;

-- A frozen copy of a project's settled tasks. One that a training froze is a snapshot, and is not listed.
CREATE TABLE version (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    name TEXT NOT NULL,
    digest TEXT NOT NULL,
    parent INTEGER REFERENCES version (id),
    train REAL NOT NULL,
    validation REAL NOT NULL,
    test REAL NOT NULL,
    seed TEXT NOT NULL,
    examples INTEGER NOT NULL CHECK (examples > 0),
    created_at INTEGER NOT NULL,
    unfinished INTEGER NOT NULL DEFAULT 0 CHECK (unfinished IN (0, 1)),
    task_filter TEXT,
    keeps_splits INTEGER NOT NULL DEFAULT 0 CHECK (keeps_splits IN (0, 1)),
    contested INTEGER NOT NULL DEFAULT 0,
    test_origin TEXT CHECK (test_origin IN ('any', 'sample', 'chosen')),
    omitted_model_labels INTEGER NOT NULL DEFAULT 0,
    divides_duplicates INTEGER NOT NULL DEFAULT 0,
    renewed_at INTEGER,
    is_abandoned INTEGER NOT NULL DEFAULT 0,
    is_snapshot INTEGER NOT NULL DEFAULT 0 CHECK (is_snapshot IN (0, 1)),
    UNIQUE (project, name),
    UNIQUE (project, digest)
);

-- The experts' decisions behind a version's labels.
CREATE TABLE version_adjudication (
    version INTEGER NOT NULL REFERENCES version (id),
    adjudication INTEGER NOT NULL REFERENCES adjudication (id),
    frozen_answer TEXT,
    PRIMARY KEY (version, adjudication)
);
CREATE INDEX version_adjudication_act ON version_adjudication (adjudication);

-- How many examples a version lost to an erasure.
CREATE TABLE version_erasure (
    version INTEGER NOT NULL REFERENCES version (id),
    erasure INTEGER NOT NULL REFERENCES erasure (id),
    examples INTEGER NOT NULL CHECK (examples > 0),
    PRIMARY KEY (version, erasure)
);

-- A task of a version, with its label at that time.
CREATE TABLE version_example (
    version INTEGER NOT NULL,
    ordinal INTEGER NOT NULL,
    task INTEGER NOT NULL REFERENCES task (id),
    group_name TEXT NOT NULL,
    label TEXT NOT NULL,
    answer_key TEXT NOT NULL,
    support INTEGER NOT NULL,
    votes INTEGER NOT NULL,
    method TEXT NOT NULL,
    decided_at INTEGER NOT NULL,
    split TEXT CHECK (split IN ('train', 'validation', 'test')),
    questions INTEGER NOT NULL DEFAULT 1,
    is_verdict INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (version, ordinal),
    UNIQUE (version, task),
    FOREIGN KEY (version, group_name) REFERENCES version_group (version, group_name)
);
CREATE INDEX version_example_group ON version_example (version, group_name);
CREATE INDEX version_example_task ON version_example (task);

-- An export that was made of a version, for lineage.
CREATE TABLE version_export (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    version INTEGER NOT NULL REFERENCES version (id),
    format TEXT NOT NULL,
    options TEXT,
    destination TEXT NOT NULL,
    manifest_sha256 TEXT,
    verdict TEXT,
    reason TEXT,
    examples INTEGER NOT NULL,
    erased INTEGER NOT NULL,
    created_at INTEGER NOT NULL,
    ordinals TEXT NOT NULL,
    UNIQUE (version, manifest_sha256, destination)
);

-- The split of each group in a version.
CREATE TABLE version_group (
    version INTEGER NOT NULL REFERENCES version (id),
    group_name TEXT NOT NULL,
    split TEXT NOT NULL CHECK (split IN ('train', 'validation', 'test')),
    PRIMARY KEY (version, group_name)
);

-- The judge whose verdicts a version has, and what the sample said about it at that time.
CREATE TABLE version_judge (
    version INTEGER PRIMARY KEY REFERENCES version (id),
    model TEXT NOT NULL,
    problem TEXT,
    drawn INTEGER NOT NULL,
    older_labels INTEGER NOT NULL,
    flatters INTEGER NOT NULL,
    may_know_labels INTEGER NOT NULL
);

-- A task of the sample, with the judge's verdict and people's label when a version was frozen.
CREATE TABLE version_judge_sample (
    version INTEGER NOT NULL REFERENCES version (id),
    ordinal INTEGER NOT NULL,
    task INTEGER REFERENCES task (id),
    unit INTEGER NOT NULL,
    verdict TEXT,
    label TEXT,
    is_correct INTEGER,
    is_revised INTEGER NOT NULL,
    PRIMARY KEY (version, ordinal)
);
CREATE INDEX version_judge_sample_task ON version_judge_sample (task);

-- How many tasks outside the sample had the same verdict and label when a version was frozen.
CREATE TABLE version_judge_tally (
    version INTEGER NOT NULL REFERENCES version (id),
    ordinal INTEGER NOT NULL,
    kind TEXT NOT NULL,
    verdict TEXT,
    label TEXT,
    is_correct INTEGER,
    tasks INTEGER NOT NULL,
    PRIMARY KEY (version, ordinal)
);

-- The project's labels at the time of a version.
CREATE TABLE version_label (
    version INTEGER NOT NULL REFERENCES version (id),
    ordinal INTEGER NOT NULL,
    label TEXT NOT NULL,
    PRIMARY KEY (version, ordinal)
);

-- An accepted offer whose bound no longer held when a version was frozen.
CREATE TABLE version_lost_bound (
    version INTEGER NOT NULL REFERENCES version (id),
    offer INTEGER NOT NULL REFERENCES offer (id),
    PRIMARY KEY (version, offer)
);

-- The accepted predictions behind a version's labels.
CREATE TABLE version_prediction (
    version INTEGER NOT NULL REFERENCES version (id),
    prediction INTEGER NOT NULL REFERENCES prediction (id),
    frozen_answer TEXT,
    PRIMARY KEY (version, prediction)
);
CREATE INDEX version_prediction_prediction ON version_prediction (prediction);

-- The project's settings at the time of a version.
CREATE TABLE version_project (
    version INTEGER PRIMARY KEY REFERENCES version (id),
    id INTEGER NOT NULL REFERENCES project (id),
    name TEXT NOT NULL,
    kind TEXT NOT NULL,
    guidelines TEXT NOT NULL,
    agree INTEGER NOT NULL,
    max_answers INTEGER NOT NULL,
    normalisation INTEGER NOT NULL,
    min_chunk REAL NOT NULL,
    max_chunk REAL NOT NULL,
    pause REAL NOT NULL,
    created_at INTEGER NOT NULL,
    task_order TEXT NOT NULL,
    order_seed TEXT NOT NULL,
    own_uploads INTEGER NOT NULL,
    experts INTEGER NOT NULL,
    match_rule TEXT NOT NULL,
    scale_lowest INTEGER,
    scale_highest INTEGER,
    tolerance INTEGER NOT NULL,
    overlap REAL NOT NULL,
    prefill INTEGER NOT NULL,
    gold_rate REAL NOT NULL,
    gold_feedback INTEGER NOT NULL,
    gold_accuracy REAL,
    gold_answers INTEGER NOT NULL,
    holdout REAL CHECK (holdout >= 0 AND holdout <= 1) NOT NULL DEFAULT 0,
    form TEXT,
    similarity REAL NOT NULL DEFAULT 0 CHECK (similarity >= 0 AND similarity <= 1),
    votes_on_marks INTEGER NOT NULL DEFAULT 0
);

-- Who has opened a version's report or export, and so may no longer answer its tasks.
CREATE TABLE version_reader (
    account INTEGER NOT NULL REFERENCES account (id),
    version INTEGER NOT NULL REFERENCES version (id),
    PRIMARY KEY (account, version)
);

-- The drawn tasks that a version's validation and test lack, by reason.
CREATE TABLE version_sample_gap (
    version INTEGER NOT NULL REFERENCES version (id),
    ordinal INTEGER NOT NULL,
    reason TEXT NOT NULL,
    tasks INTEGER NOT NULL,
    first_tasks TEXT NOT NULL,
    PRIMARY KEY (version, ordinal)
);

-- A name that points to a version.
CREATE TABLE version_tag (
    project INTEGER NOT NULL REFERENCES project (id),
    name TEXT NOT NULL,
    version INTEGER NOT NULL REFERENCES version (id),
    PRIMARY KEY (project, name)
);

-- Copies of the votes on tasks that were not settled when a version was frozen. They count only towards its agreement.
CREATE TABLE version_unsettled_vote (
    version INTEGER NOT NULL REFERENCES version (id),
    task INTEGER NOT NULL REFERENCES task (id) ON DELETE CASCADE,
    annotation INTEGER NOT NULL,
    annotator INTEGER NOT NULL REFERENCES account (id),
    answer_key TEXT NOT NULL,
    PRIMARY KEY (version, annotation)
);
CREATE INDEX version_unsettled_vote_task ON version_unsettled_vote (task);

-- The answers behind a version's labels.
CREATE TABLE version_vote (
    version INTEGER NOT NULL REFERENCES version (id),
    annotation INTEGER NOT NULL REFERENCES annotation (id),
    frozen_answer TEXT,
    frozen_key TEXT,
    frozen_knew_others INTEGER,
    PRIMARY KEY (version, annotation)
);
CREATE INDEX version_vote_annotation ON version_vote (annotation);

-- A URL that receives a project's events.
CREATE TABLE webhook (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    project INTEGER NOT NULL REFERENCES project (id),
    url TEXT NOT NULL,
    events TEXT NOT NULL,
    secret TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    failing_since INTEGER,
    disabled_at INTEGER,
    disabled_because TEXT,
    paused_at INTEGER,
    CHECK ((disabled_at IS NULL) = (disabled_because IS NULL))
);
CREATE INDEX webhook_project ON webhook (project, id);

-- A message to a webhook, with its attempts.
CREATE TABLE webhook_delivery (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    webhook INTEGER NOT NULL REFERENCES webhook (id) ON DELETE CASCADE,
    event TEXT NOT NULL,
    payload TEXT NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('pending', 'delivered', 'failed')),
    attempts INTEGER NOT NULL DEFAULT 0,
    status INTEGER,
    failure TEXT,
    created_at INTEGER NOT NULL,
    due_at INTEGER NOT NULL
);
CREATE INDEX webhook_delivery_age ON webhook_delivery (created_at);
CREATE INDEX webhook_delivery_due ON webhook_delivery (due_at) WHERE state = 'pending';
CREATE INDEX webhook_delivery_webhook ON webhook_delivery (webhook, id);

-- Events that are yet to become deliveries.
CREATE TABLE webhook_outbox (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    webhook INTEGER NOT NULL REFERENCES webhook (id) ON DELETE CASCADE,
    event TEXT NOT NULL,
    data TEXT NOT NULL,
    at INTEGER NOT NULL
);
CREATE INDEX webhook_outbox_webhook ON webhook_outbox (webhook, id);

-- The last heartbeat of each process that takes jobs.
CREATE TABLE worker (
    token TEXT PRIMARY KEY,
    kinds TEXT NOT NULL,
    seen_at INTEGER NOT NULL
);
