extension Schema {
    /// Creates the schema of the first release in an empty database.
    ///
    /// Later migrations replace constraints by their text in SQLite and by their name in PostgreSQL, so both must be
    /// the same as in that release's databases. Many indexes exist for erasures: without an index on a foreign key,
    /// every deleted row would cause a full scan of the tables that refer to it.
    static func v22FirstTables(_ dialect: Dialect) -> [String] {
        let groups: [[String]] = [
            accountTables(dialect), projectTables(dialect), erasureTables(dialect), sourceTables(dialect),
            taskTables(dialect), modelTables(dialect), answerTables(dialect), goldTables(dialect), groupTables(dialect),
            reviewTables(dialect), versionTables(dialect), jobTables(dialect), webhookTables(dialect),
            auditTables(dialect),
        ]
        return groups.flatMap { $0 }
    }

    /// Accounts, and what belongs to a user's requests.
    ///
    /// - `account.password_hash` is empty if the account cannot log in, and `-` if it can only log in with an identity.
    /// - `idempotency_key.state` is `claimed` while an attempt has changed nothing, `applied` once it has, and
    ///   `answered` when its response is stored. `claim` identifies the attempt, and a retry may take over after
    ///   `due_at`. `answer` is the response, encrypted with the key. Only the key's hash is stored.
    private static func accountTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE account (
                id \(dialect.identity),
                name TEXT NOT NULL,
                name_key TEXT NOT NULL UNIQUE,
                password_hash TEXT NOT NULL,
                created_at \(dialect.integer) NOT NULL,
                role TEXT NOT NULL DEFAULT 'member'
                    \(dialect.constraint("account_service_role_check"))CHECK (role IN ('admin', 'member')),
                erased_at \(dialect.integer)
            )
            """,
            """
            CREATE TABLE session (
                token_hash TEXT PRIMARY KEY,
                account \(dialect.integer) NOT NULL REFERENCES account (id),
                created_at \(dialect.integer) NOT NULL,
                expires_at \(dialect.integer) NOT NULL
            )
            """,
            "CREATE INDEX session_expiry ON session (expires_at)",
            """
            CREATE TABLE login_failure (
                key TEXT PRIMARY KEY,
                count \(dialect.integer) NOT NULL,
                last_at \(dialect.integer) NOT NULL
            )
            """,
            "CREATE INDEX login_failure_age ON login_failure (last_at)",
            """
            CREATE TABLE identity (
                id \(dialect.identity),
                account \(dialect.integer) NOT NULL REFERENCES account (id),
                issuer TEXT NOT NULL,
                subject TEXT NOT NULL,
                connected_at \(dialect.integer) NOT NULL,
                UNIQUE (issuer, subject)
            )
            """,
            "CREATE INDEX identity_account ON identity (account, id)",
            """
            CREATE TABLE idempotency_key (
                account \(dialect.integer) NOT NULL REFERENCES account (id),
                key_hash TEXT NOT NULL,
                fingerprint TEXT NOT NULL,
                claim TEXT NOT NULL,
                state TEXT NOT NULL CHECK (state IN ('claimed', 'applied', 'answered')),
                answer TEXT,
                due_at \(dialect.integer) NOT NULL,
                expires_at \(dialect.integer) NOT NULL,
                PRIMARY KEY (account, key_hash),
                CHECK ((state = 'answered') = (answer IS NOT NULL))
            )
            """,
            "CREATE INDEX idempotency_expiry ON idempotency_key (expires_at)",
        ]
    }

    /// Projects, and who has access to them.
    ///
    /// - `project.agree` is the number of matching answers that settle a task.
    /// - `project.gold_secret` is the random seed that decides when each annotator gets which gold task. The seed is
    ///   never disclosed, because it would reveal which tasks are gold.
    private static func projectTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE project (
                id \(dialect.identity),
                name TEXT NOT NULL UNIQUE,
                guidelines TEXT NOT NULL,
                agree \(dialect.integer) NOT NULL,
                max_answers \(dialect.integer) NOT NULL,
                normalisation \(dialect.integer) NOT NULL,
                min_chunk \(dialect.real) NOT NULL,
                max_chunk \(dialect.real) NOT NULL,
                pause \(dialect.real) NOT NULL,
                created_at \(dialect.integer) NOT NULL,
                order_seed TEXT NOT NULL DEFAULT '0',
                own_uploads \(dialect.integer) NOT NULL DEFAULT 1 CHECK (own_uploads IN (0, 1)),
                experts \(dialect.integer) NOT NULL DEFAULT 1 CHECK (experts IN (1, 2)),
                kind TEXT NOT NULL DEFAULT 'transcription'
                    \(dialect.constraint("project_any_kind_check"))CHECK (kind IN
                        ('transcription', 'classification', 'multilabel', 'rating', 'span', 'pairwise')),
                match_rule TEXT NOT NULL DEFAULT 'answer'
                    \(dialect.constraint("project_check2"))CHECK (match_rule = 'answer'
                        OR (match_rule = 'word' AND kind = 'transcription')
                        OR (match_rule = 'label' AND kind = 'multilabel')
                        OR (match_rule = 'median' AND kind = 'rating')
                        OR (match_rule = 'overlap' AND kind = 'span')),
                scale_lowest \(dialect.integer),
                scale_highest \(dialect.integer)
                    \(dialect.constraint("project_check1"))CHECK ((kind = 'rating') = (scale_highest IS NOT NULL)
                        AND (scale_lowest IS NULL) = (scale_highest IS NULL)),
                tolerance \(dialect.integer) NOT NULL DEFAULT 0 CHECK (tolerance >= 0),
                overlap \(dialect.real) NOT NULL DEFAULT 0.5 CHECK (overlap > 0 AND overlap <= 1),
                task_order TEXT NOT NULL DEFAULT 'sequential'
                    \(dialect.constraint("project_any_order_check"))CHECK (task_order IN
                        ('sequential', 'random', 'entropy', 'margin')),
                prefill \(dialect.integer) NOT NULL DEFAULT 0 CHECK (prefill IN (0, 1)),
                gold_rate \(dialect.real) NOT NULL DEFAULT 0 CHECK (gold_rate >= 0 AND gold_rate <= 1),
                gold_feedback \(dialect.integer) NOT NULL DEFAULT 0 CHECK (gold_feedback IN (0, 1)),
                gold_accuracy \(dialect.real) CHECK (gold_accuracy >= 0 AND gold_accuracy <= 1),
                gold_answers \(dialect.integer) NOT NULL DEFAULT 10 CHECK (gold_answers >= 1),
                gold_secret \(dialect.integer) NOT NULL DEFAULT 0,
                CHECK (agree >= 1 AND agree <= max_answers)
            )
            """,
            """
            CREATE TABLE project_label (
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                ordinal \(dialect.integer) NOT NULL,
                label TEXT NOT NULL,
                PRIMARY KEY (project, ordinal),
                UNIQUE (project, label)
            )
            """,
            """
            CREATE TABLE project_error_kind (
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                ordinal \(dialect.integer) NOT NULL,
                name TEXT NOT NULL,
                PRIMARY KEY (project, ordinal),
                UNIQUE (project, name)
            )
            """,
            """
            CREATE TABLE membership (
                account \(dialect.integer) NOT NULL REFERENCES account (id),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                role TEXT NOT NULL CHECK (role IN ('viewer', 'annotator', 'reviewer', 'manager', 'owner')),
                since \(dialect.integer) NOT NULL,
                PRIMARY KEY (account, project)
            )
            """,
            "CREATE INDEX membership_project ON membership (project, account)",
            """
            CREATE TABLE invitation (
                id \(dialect.identity),
                token_hash TEXT NOT NULL UNIQUE,
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                role TEXT NOT NULL CHECK (role IN ('viewer', 'annotator', 'reviewer', 'manager', 'owner')),
                created_by \(dialect.integer) NOT NULL REFERENCES account (id),
                created_at \(dialect.integer) NOT NULL,
                expires_at \(dialect.integer) NOT NULL
            )
            """,
            "CREATE INDEX invitation_project ON invitation (project, id)",
            """
            CREATE TABLE api_token (
                id \(dialect.identity),
                token_hash TEXT NOT NULL UNIQUE,
                account \(dialect.integer) NOT NULL REFERENCES account (id),
                name TEXT NOT NULL,
                scopes TEXT NOT NULL,
                created_at \(dialect.integer) NOT NULL,
                expires_at \(dialect.integer) NOT NULL,
                project \(dialect.integer) REFERENCES project (id)
            )
            """,
            "CREATE INDEX api_token_account ON api_token (account, id)",
        ]
    }

    /// Erasures, which do not identify their subject, and storage rules.
    ///
    /// - `erasure_file` lists the files that still have to be deleted.
    /// - A project without a row in `storage_rule` accepts any file.
    private static func erasureTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE erasure (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                kind TEXT NOT NULL CHECK (kind IN ('source', 'speaker', 'retention')),
                sources \(dialect.integer) NOT NULL DEFAULT 0,
                chunks \(dialect.integer) NOT NULL DEFAULT 0,
                answers \(dialect.integer) NOT NULL DEFAULT 0,
                predictions \(dialect.integer) NOT NULL DEFAULT 0,
                examples \(dialect.integer) NOT NULL DEFAULT 0,
                actor \(dialect.integer) REFERENCES account (id),
                created_at \(dialect.integer) NOT NULL
            )
            """,
            "CREATE INDEX erasure_project ON erasure (project, id)",
            """
            CREATE TABLE erasure_file (
                erasure \(dialect.integer) NOT NULL REFERENCES erasure (id),
                kind TEXT NOT NULL CHECK (kind IN ('blob', 'media', 'result')),
                name TEXT NOT NULL,
                PRIMARY KEY (kind, name, erasure)
            )
            """,
            "CREATE INDEX erasure_file_erasure ON erasure_file (erasure)",
            """
            CREATE TABLE storage_rule (
                project \(dialect.integer) PRIMARY KEY REFERENCES project (id),
                quota \(dialect.integer) CHECK (quota >= 0),
                types TEXT NOT NULL DEFAULT '',
                needs_consent \(dialect.integer) NOT NULL DEFAULT 0 CHECK (needs_consent IN (0, 1)),
                needs_licence \(dialect.integer) NOT NULL DEFAULT 0 CHECK (needs_licence IN (0, 1)),
                media_days \(dialect.integer) CHECK (media_days >= 0),
                media_after TEXT NOT NULL DEFAULT 'settled' CHECK (media_after IN ('settled', 'frozen')),
                draft_days \(dialect.integer) CHECK (draft_days >= 0)
            )
            """,
        ]
    }

    /// Sources, their chunks, and where their files are stored.
    ///
    /// - `source.origin` is `import` for an imported table, which has no stored blob.
    /// - `source.media_erased_at` is when a source's audio was deleted while its labels were kept.
    /// - A chunk's units are bytes of text or samples of audio.
    /// - `chunk.group_name` overrides the source's split group for one row.
    /// - `chunk.erasure` marks the chunks being erased. No marked chunk outlives the transaction.
    /// - `upload.position` is the number of bytes on disk. It reaches `length` only when the upload becomes a source.
    /// - `media_location` names the storage of uploads, chunks and results. A process configured with another location
    ///   would miss files and fail to delete erased ones. `restored` is 1 if the database was restored without files.
    /// - `media_mark` has this deployment's ID and the ownership marker that it last wrote to its storage. A restored
    ///   database has no row. `place` is the storage location, `turn` the marker's token, `next_turn` the token about
    ///   to be written, and `taken_at` when the deployment took over the storage.
    private static func sourceTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE source (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                filename TEXT NOT NULL,
                sha256 TEXT NOT NULL,
                bytes \(dialect.integer) NOT NULL CHECK (bytes > 0),
                kind TEXT CHECK (kind IN ('audio', 'text')),
                state TEXT NOT NULL CHECK (state IN ('queued', 'chunking', 'ready', 'failed')),
                failure TEXT,
                group_name TEXT,
                language TEXT,
                licence TEXT,
                consent TEXT,
                duration \(dialect.real),
                created_at \(dialect.integer) NOT NULL,
                uploader \(dialect.integer) REFERENCES account (id),
                origin TEXT NOT NULL DEFAULT 'upload' CHECK (origin IN ('upload', 'import')),
                media_erased_at \(dialect.integer),
                UNIQUE (project, sha256)
            )
            """,
            "CREATE INDEX source_content ON source (sha256)",
            """
            CREATE TABLE chunk (
                id \(dialect.identity),
                source \(dialect.integer) NOT NULL REFERENCES source (id),
                ordinal \(dialect.integer) NOT NULL,
                first_unit \(dialect.integer) NOT NULL,
                end_unit \(dialect.integer) NOT NULL CHECK (end_unit > first_unit),
                text TEXT,
                sample_rate \(dialect.integer),
                start_time \(dialect.real),
                end_time \(dialect.real),
                cut TEXT CHECK (cut IN ('pause', 'forced', 'end')),
                confidence \(dialect.real),
                media_key TEXT,
                peak_dbfs \(dialect.real),
                rms_dbfs \(dialect.real),
                option_a TEXT,
                option_b TEXT
                    \(dialect.constraint("chunk_check2"))CHECK ((option_a IS NULL) = (option_b IS NULL)
                        AND (option_b IS NULL OR text IS NOT NULL)),
                group_name TEXT,
                erasure \(dialect.integer) REFERENCES erasure (id),
                UNIQUE (source, ordinal),
                CHECK ((text IS NULL) <> (media_key IS NULL))
            )
            """,
            "CREATE INDEX chunk_erasure ON chunk (erasure) WHERE erasure IS NOT NULL",
            """
            CREATE TABLE upload (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                uploader \(dialect.integer) NOT NULL REFERENCES account (id),
                filename TEXT NOT NULL,
                group_name TEXT,
                language TEXT,
                licence TEXT,
                consent TEXT,
                sha256 TEXT,
                length \(dialect.integer) NOT NULL CHECK (length > 0),
                position \(dialect.integer) NOT NULL DEFAULT 0,
                source \(dialect.integer) REFERENCES source (id),
                created_at \(dialect.integer) NOT NULL,
                expires_at \(dialect.integer) NOT NULL,
                CHECK (position >= 0 AND position <= length),
                CHECK ((position = length) = (source IS NOT NULL))
            )
            """,
            "CREATE INDEX upload_project ON upload (project) WHERE source IS NULL",
            "CREATE INDEX upload_expiry ON upload (expires_at)",
            "CREATE INDEX upload_source ON upload (source) WHERE source IS NOT NULL",
            """
            CREATE TABLE media_location (
                id \(dialect.integer) PRIMARY KEY CHECK (id = 1),
                name TEXT NOT NULL,
                restored \(dialect.integer) NOT NULL DEFAULT 0
            )
            """,
            """
            CREATE TABLE media_mark (
                id \(dialect.integer) PRIMARY KEY CHECK (id = 1),
                deployment TEXT NOT NULL,
                place TEXT NOT NULL,
                turn TEXT,
                next_turn TEXT,
                swept_at \(dialect.integer),
                taken_at \(dialect.integer)
            )
            """,
        ]
    }

    /// Tasks, their labels, and what is needed to find an annotator's next task without scanning the project.
    ///
    /// - `task.leases` counts the live assignments, so that a row constraint can limit them. `task.wanted` is the
    ///   number of leases that may be active at once.
    /// - `task.barred` is the account that may not answer the task, or 0.
    /// - `task.position` orders the tasks that were never assigned.
    /// - `task.turn` orders the queue of started tasks. It is NULL until the task is first assigned, and gets a new
    ///   value whenever the task becomes available to someone new. `dispatch.turn` is a project's latest turn.
    /// - `dispatch_progress.turn` is an annotator's cursor: no task up to that turn is available to them.
    /// - A discarded task keeps the state `contested` and has `task.discarded` set.
    /// - `task.item` is an imported item's external ID.
    private static func taskTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE task (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                chunk \(dialect.integer) NOT NULL REFERENCES chunk (id),
                state TEXT NOT NULL CHECK (state IN ('open', 'settled', 'contested')),
                answers \(dialect.integer) NOT NULL CHECK (answers >= 0),
                leases \(dialect.integer) NOT NULL CHECK (leases >= 0),
                wanted \(dialect.integer) NOT NULL CHECK (wanted >= 0),
                max_answers \(dialect.integer) NOT NULL,
                barred \(dialect.integer) NOT NULL DEFAULT 0,
                position \(dialect.integer) NOT NULL DEFAULT 0,
                turn \(dialect.integer),
                discarded \(dialect.integer) NOT NULL DEFAULT 0
                    \(dialect.constraint("task_check2"))CHECK (discarded = 0
                        OR (discarded = 1 AND state = 'contested')),
                item TEXT,
                gold \(dialect.integer) NOT NULL DEFAULT 0 CHECK (gold IN (0, 1)),
                UNIQUE (project, chunk),
                CHECK (answers + leases <= max_answers),
                CHECK (state <> 'settled' OR leases = 0)
            )
            """,
            "CREATE INDEX task_fresh ON task (project, barred, position, id) WHERE turn IS NULL AND state = 'open'",
            """
            CREATE INDEX task_begun ON task (project, turn)
            WHERE turn IS NOT NULL AND state = 'open' AND leases < wanted
            """,
            "CREATE INDEX task_state ON task (project, state, discarded, id)",
            "CREATE UNIQUE INDEX task_item ON task (project, item) WHERE item IS NOT NULL",
            "CREATE INDEX task_gold ON task (project, id) WHERE gold = 1",
            "CREATE INDEX task_chunk ON task (chunk)",
            """
            CREATE TABLE dispatch (
                project \(dialect.integer) PRIMARY KEY REFERENCES project (id),
                turn \(dialect.integer) NOT NULL
            )
            """,
            """
            CREATE TABLE dispatch_progress (
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                annotator \(dialect.integer) NOT NULL REFERENCES account (id),
                turn \(dialect.integer) NOT NULL,
                PRIMARY KEY (project, annotator)
            )
            """,
            """
            CREATE TABLE consensus (
                task \(dialect.integer) \(dialect.constraint("label_pkey1"))PRIMARY KEY
                    \(dialect.constraint("label_task_fkey1"))REFERENCES task (id),
                label TEXT NOT NULL,
                answer_key TEXT NOT NULL,
                support \(dialect.integer) NOT NULL,
                votes \(dialect.integer) NOT NULL,
                method TEXT NOT NULL,
                decided_at \(dialect.integer) NOT NULL,
                \(dialect.constraint("label_check1"))CHECK (support >= 0 AND support <= votes AND (support >= 1
                    OR method IN ('adjudicated', 'prediction', 'gold')))
            )
            """,
        ]
    }

    /// Predictions, and their acceptance as labels in bulk. A task's latest prediction is the current one.
    ///
    /// The outcome `checked` marks the tasks that were sampled for a spot check.
    private static func modelTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE prediction (
                id \(dialect.identity),
                task \(dialect.integer) NOT NULL REFERENCES task (id),
                model TEXT NOT NULL,
                label TEXT NOT NULL,
                answer_key TEXT NOT NULL,
                score \(dialect.real) CHECK (score >= 0 AND score <= 1),
                entropy \(dialect.real) CHECK (entropy >= 0 AND entropy <= 1),
                margin \(dialect.real) CHECK (margin >= 0 AND margin <= 1),
                created_at \(dialect.integer) NOT NULL,
                CHECK ((entropy IS NULL) = (margin IS NULL))
            )
            """,
            "CREATE INDEX prediction_task ON prediction (task, id)",
            """
            CREATE TABLE acceptance (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                model TEXT NOT NULL,
                threshold \(dialect.real) NOT NULL CHECK (threshold >= 0 AND threshold <= 1),
                checked_share \(dialect.real) NOT NULL CHECK (checked_share >= 0 AND checked_share <= 1),
                seed TEXT NOT NULL,
                manager \(dialect.integer) NOT NULL REFERENCES account (id),
                created_at \(dialect.integer) NOT NULL,
                undone_at \(dialect.integer),
                undone_by \(dialect.integer) REFERENCES account (id),
                CHECK ((undone_at IS NULL) = (undone_by IS NULL))
            )
            """,
            "CREATE INDEX acceptance_project ON acceptance (project, id)",
            """
            CREATE TABLE acceptance_task (
                acceptance \(dialect.integer) NOT NULL REFERENCES acceptance (id),
                task \(dialect.integer) NOT NULL REFERENCES task (id),
                prediction \(dialect.integer) NOT NULL REFERENCES prediction (id),
                outcome TEXT NOT NULL CHECK (outcome IN ('accepted', 'checked', 'undone')),
                PRIMARY KEY (acceptance, task)
            )
            """,
            "CREATE INDEX acceptance_task_task ON acceptance_task (task)",
            "CREATE INDEX acceptance_task_prediction ON acceptance_task (prediction)",
        ]
    }

    /// Assignments, answers, and the pauses of annotators.
    ///
    /// - `pause.last_annotation` is set when a pause is lifted. Only later answers count towards the next pause.
    /// - `assignment.place` is the annotator's lease slot: one for the current task and one for a prefetched task.
    /// - `assignment.prediction` and `annotation.prediction` are the prediction that prefilled the answer.
    /// - `annotation.pause` marks an answer that was set aside because its annotator was paused.
    private static func answerTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE pause (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                annotator \(dialect.integer) NOT NULL REFERENCES account (id),
                reason TEXT NOT NULL CHECK (reason IN ('gold', 'manager')),
                created_at \(dialect.integer) NOT NULL,
                last_annotation \(dialect.integer) NOT NULL,
                lifted_at \(dialect.integer),
                lifted_by \(dialect.integer) REFERENCES account (id),
                CHECK ((lifted_at IS NULL) = (lifted_by IS NULL))
            )
            """,
            "CREATE UNIQUE INDEX pause_open ON pause (project, annotator) WHERE lifted_at IS NULL",
            "CREATE INDEX pause_annotator ON pause (annotator, project)",
            """
            CREATE TABLE assignment (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                task \(dialect.integer) NOT NULL REFERENCES task (id),
                annotator \(dialect.integer) NOT NULL REFERENCES account (id),
                state TEXT NOT NULL CHECK (state IN ('live', 'answered', 'skipped', 'expired')),
                created_at \(dialect.integer) NOT NULL,
                expires_at \(dialect.integer) NOT NULL,
                place \(dialect.integer) NOT NULL DEFAULT 0 CHECK (place IN (0, 1)),
                prediction \(dialect.integer) REFERENCES prediction (id),
                UNIQUE (task, annotator)
            )
            """,
            "CREATE INDEX assignment_annotator ON assignment (annotator, project, state)",
            "CREATE INDEX assignment_expiry ON assignment (project, expires_at) WHERE state = 'live'",
            "CREATE UNIQUE INDEX assignment_live ON assignment (project, annotator, place) WHERE state = 'live'",
            "CREATE INDEX assignment_prediction ON assignment (prediction) WHERE prediction IS NOT NULL",
            """
            CREATE TABLE annotation (
                id \(dialect.identity),
                task \(dialect.integer) NOT NULL REFERENCES task (id),
                annotator \(dialect.integer) NOT NULL REFERENCES account (id),
                assignment \(dialect.integer) NOT NULL UNIQUE REFERENCES assignment (id),
                answer TEXT NOT NULL,
                answer_key TEXT NOT NULL,
                submitted_at \(dialect.integer) NOT NULL,
                prediction \(dialect.integer) REFERENCES prediction (id),
                pause \(dialect.integer) REFERENCES pause (id),
                UNIQUE (task, annotator)
            )
            """,
            "CREATE INDEX annotation_pause ON annotation (pause) WHERE pause IS NOT NULL",
            "CREATE INDEX annotation_prediction ON annotation (prediction) WHERE prediction IS NOT NULL",
        ]
    }

    /// Gold tasks and the grades of their answers.
    ///
    /// A gold task is settled with the method `gold` and is outside normal dispatch. Its answers only count in
    /// `gold_answer`.
    private static func goldTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE gold (
                id \(dialect.identity),
                task \(dialect.integer) NOT NULL REFERENCES task (id),
                answer TEXT NOT NULL,
                answer_key TEXT NOT NULL,
                created_at \(dialect.integer) NOT NULL
            )
            """,
            "CREATE INDEX gold_task ON gold (task, id)",
            """
            CREATE TABLE gold_progress (
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                annotator \(dialect.integer) NOT NULL REFERENCES account (id),
                served \(dialect.integer) NOT NULL,
                PRIMARY KEY (project, annotator)
            )
            """,
            """
            CREATE TABLE gold_answer (
                annotation \(dialect.integer) PRIMARY KEY REFERENCES annotation (id),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                annotator \(dialect.integer) NOT NULL REFERENCES account (id),
                matches \(dialect.integer) NOT NULL CHECK (matches IN (0, 1))
            )
            """,
            "CREATE INDEX gold_answer_person ON gold_answer (project, annotator, annotation)",
        ]
    }

    /// Groups of similar tasks, and the actions that reviewers take on them. A task is in at most one group.
    ///
    /// Three things make an action undoable:
    ///
    /// - `group_act_state` has the state of each group before (NULL for a new group) and after the action.
    /// - `group_act_move` has each moved task's old and new group (NULL for none).
    /// - `adjudication.group_act` links the decisions that the action made.
    private static func groupTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE task_group (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                basis TEXT NOT NULL CHECK (basis IN ('text', 'answer')),
                state TEXT NOT NULL CHECK (state IN ('proposed', 'confirmed', 'settled', 'dissolved')),
                revision \(dialect.integer) NOT NULL DEFAULT 0,
                created_at \(dialect.integer) NOT NULL
            )
            """,
            "CREATE INDEX task_group_project ON task_group (project, state, id)",
            """
            CREATE TABLE task_group_member (
                task \(dialect.integer) PRIMARY KEY REFERENCES task (id),
                task_group \(dialect.integer) NOT NULL REFERENCES task_group (id)
            )
            """,
            "CREATE INDEX task_group_member_group ON task_group_member (task_group, task)",
            """
            CREATE TABLE group_act (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                task_group \(dialect.integer) NOT NULL REFERENCES task_group (id),
                expert \(dialect.integer) NOT NULL REFERENCES account (id),
                action TEXT NOT NULL CHECK (action IN ('confirm', 'remove', 'split', 'merge', 'settle', 'dissolve')),
                label TEXT,
                note TEXT NOT NULL,
                created_at \(dialect.integer) NOT NULL,
                undone_at \(dialect.integer),
                undone_by \(dialect.integer) REFERENCES account (id),
                CHECK ((action = 'settle') = (label IS NOT NULL)),
                CHECK ((undone_at IS NULL) = (undone_by IS NULL))
            )
            """,
            "CREATE INDEX group_act_project ON group_act (project, id)",
            """
            CREATE TABLE group_act_state (
                act \(dialect.integer) NOT NULL REFERENCES group_act (id),
                task_group \(dialect.integer) NOT NULL REFERENCES task_group (id),
                before_act TEXT CHECK (before_act IN ('proposed', 'confirmed', 'settled', 'dissolved')),
                after_act TEXT NOT NULL CHECK (after_act IN ('proposed', 'confirmed', 'settled', 'dissolved')),
                PRIMARY KEY (act, task_group)
            )
            """,
            "CREATE INDEX group_act_state_group ON group_act_state (task_group, act)",
            """
            CREATE TABLE group_act_move (
                act \(dialect.integer) NOT NULL REFERENCES group_act (id),
                task \(dialect.integer) NOT NULL REFERENCES task (id),
                before_act \(dialect.integer) REFERENCES task_group (id),
                after_act \(dialect.integer) REFERENCES task_group (id),
                PRIMARY KEY (act, task)
            )
            """,
            "CREATE INDEX group_act_move_task ON group_act_move (task)",
        ]
    }

    /// Reviewers' decisions on contested tasks.
    private static func reviewTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE adjudication (
                id \(dialect.identity),
                task \(dialect.integer) NOT NULL REFERENCES task (id),
                expert \(dialect.integer) NOT NULL REFERENCES account (id),
                action TEXT NOT NULL CHECK (action IN ('decide', 'more_votes', 'discard')),
                label TEXT,
                answer_key TEXT,
                votes \(dialect.integer) CHECK (votes > 0),
                note TEXT NOT NULL,
                created_at \(dialect.integer) NOT NULL,
                undone_at \(dialect.integer),
                undone_by \(dialect.integer) REFERENCES account (id),
                group_act \(dialect.integer) REFERENCES group_act (id),
                CHECK ((action = 'decide') = (label IS NOT NULL)),
                CHECK ((action = 'decide') = (answer_key IS NOT NULL)),
                CHECK ((action = 'more_votes') = (votes IS NOT NULL)),
                CHECK ((undone_at IS NULL) = (undone_by IS NULL))
            )
            """,
            "CREATE INDEX adjudication_task ON adjudication (task, id)",
            """
            CREATE UNIQUE INDEX adjudication_opinion ON adjudication (task, expert)
            WHERE undone_at IS NULL AND action <> 'more_votes'
            """,
            "CREATE INDEX adjudication_group_act ON adjudication (group_act) WHERE group_act IS NOT NULL",
            """
            CREATE TABLE adjudication_error (
                adjudication \(dialect.integer) NOT NULL REFERENCES adjudication (id),
                name TEXT NOT NULL,
                PRIMARY KEY (adjudication, name)
            )
            """,
        ]
    }

    /// Frozen versions. `version_erasure` counts the examples that a version has lost.
    private static func versionTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE version (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                name TEXT NOT NULL,
                digest TEXT NOT NULL,
                parent \(dialect.integer) REFERENCES version (id),
                train \(dialect.real) NOT NULL,
                validation \(dialect.real) NOT NULL,
                test \(dialect.real) NOT NULL,
                seed TEXT NOT NULL,
                examples \(dialect.integer) NOT NULL CHECK (examples > 0),
                created_at \(dialect.integer) NOT NULL,
                UNIQUE (project, name),
                UNIQUE (project, digest)
            )
            """,
            """
            CREATE TABLE version_group (
                version \(dialect.integer) NOT NULL REFERENCES version (id),
                group_name TEXT NOT NULL,
                split TEXT NOT NULL CHECK (split IN ('train', 'validation', 'test')),
                PRIMARY KEY (version, group_name)
            )
            """,
            """
            CREATE TABLE version_example (
                version \(dialect.integer) NOT NULL,
                ordinal \(dialect.integer) NOT NULL,
                task \(dialect.integer) NOT NULL REFERENCES task (id),
                group_name TEXT NOT NULL,
                label TEXT NOT NULL,
                answer_key TEXT NOT NULL,
                support \(dialect.integer) NOT NULL,
                votes \(dialect.integer) NOT NULL,
                method TEXT NOT NULL,
                decided_at \(dialect.integer) NOT NULL,
                PRIMARY KEY (version, ordinal),
                UNIQUE (version, task),
                FOREIGN KEY (version, group_name) REFERENCES version_group (version, group_name)
            )
            """,
            "CREATE INDEX version_example_task ON version_example (task)",
            "CREATE INDEX version_example_group ON version_example (version, group_name)",
            """
            CREATE TABLE version_vote (
                version \(dialect.integer) NOT NULL REFERENCES version (id),
                annotation \(dialect.integer) NOT NULL REFERENCES annotation (id),
                PRIMARY KEY (version, annotation)
            )
            """,
            "CREATE INDEX version_vote_annotation ON version_vote (annotation)",
            """
            CREATE TABLE version_adjudication (
                version \(dialect.integer) NOT NULL REFERENCES version (id),
                adjudication \(dialect.integer) NOT NULL REFERENCES adjudication (id),
                PRIMARY KEY (version, adjudication)
            )
            """,
            "CREATE INDEX version_adjudication_act ON version_adjudication (adjudication)",
            """
            CREATE TABLE version_prediction (
                version \(dialect.integer) NOT NULL REFERENCES version (id),
                prediction \(dialect.integer) NOT NULL REFERENCES prediction (id),
                PRIMARY KEY (version, prediction)
            )
            """,
            "CREATE INDEX version_prediction_prediction ON version_prediction (prediction)",
            """
            CREATE TABLE version_erasure (
                version \(dialect.integer) NOT NULL REFERENCES version (id),
                erasure \(dialect.integer) NOT NULL REFERENCES erasure (id),
                examples \(dialect.integer) NOT NULL CHECK (examples > 0),
                PRIMARY KEY (version, erasure)
            )
            """,
        ]
    }

    /// The job queue, which several workers share.
    ///
    /// - `job.attempt` counts the claims on a job and identifies the current one.
    /// - `job.failures` counts the failed attempts.
    /// - `job.due_at` is when a queued job may be claimed, or when a running job's lease expires.
    private static func jobTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE job (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                kind TEXT NOT NULL CHECK (kind IN ('chunk', 'measure', 'export')),
                source \(dialect.integer) REFERENCES source (id),
                version \(dialect.integer) REFERENCES version (id),
                format TEXT,
                failure TEXT,
                created_at \(dialect.integer) NOT NULL,
                started_at \(dialect.integer),
                finished_at \(dialect.integer),
                state TEXT NOT NULL DEFAULT 'queued'
                    \(dialect.constraint("job_any_state_check"))CHECK (state IN
                        ('queued', 'running', 'done', 'failed', 'cancelled')),
                attempt \(dialect.integer) NOT NULL DEFAULT 0 CHECK (attempt >= 0),
                failures \(dialect.integer) NOT NULL DEFAULT 0 CHECK (failures >= 0),
                due_at \(dialect.integer) NOT NULL DEFAULT 0,
                worker TEXT,
                stage TEXT,
                progress \(dialect.real) NOT NULL DEFAULT 0 CHECK (progress >= 0 AND progress <= 1),
                CHECK ((kind = 'chunk') = (source IS NOT NULL)),
                CHECK ((kind <> 'chunk') = (version IS NOT NULL))
            )
            """,
            "CREATE INDEX job_project ON job (project, id)",
            "CREATE INDEX job_waiting ON job (id) WHERE state IN ('queued', 'running')",
            "CREATE INDEX job_source ON job (source) WHERE source IS NOT NULL",
        ]
    }

    /// Webhooks, with a transactional outbox.
    ///
    /// An event is written to `webhook_outbox` in the transaction that causes it, and later batched into
    /// `webhook_delivery`. `due_at` is the time of the next attempt. A sender advances `due_at` before sending, so that
    /// another sender takes over if the first one dies. `webhook.failing_since` is the start of the current run of
    /// failures. No events are queued for a paused webhook.
    private static func webhookTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE webhook (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                url TEXT NOT NULL,
                events TEXT NOT NULL,
                secret TEXT NOT NULL,
                created_at \(dialect.integer) NOT NULL,
                failing_since \(dialect.integer),
                disabled_at \(dialect.integer),
                disabled_because TEXT,
                paused_at \(dialect.integer),
                CHECK ((disabled_at IS NULL) = (disabled_because IS NULL))
            )
            """,
            "CREATE INDEX webhook_project ON webhook (project, id)",
            """
            CREATE TABLE webhook_outbox (
                id \(dialect.identity),
                webhook \(dialect.integer) NOT NULL REFERENCES webhook (id) ON DELETE CASCADE,
                event TEXT NOT NULL,
                data TEXT NOT NULL,
                at \(dialect.integer) NOT NULL
            )
            """,
            "CREATE INDEX webhook_outbox_webhook ON webhook_outbox (webhook, id)",
            """
            CREATE TABLE webhook_delivery (
                id \(dialect.identity),
                webhook \(dialect.integer) NOT NULL REFERENCES webhook (id) ON DELETE CASCADE,
                event TEXT NOT NULL,
                payload TEXT NOT NULL,
                state TEXT NOT NULL CHECK (state IN ('pending', 'delivered', 'failed')),
                attempts \(dialect.integer) NOT NULL DEFAULT 0,
                status \(dialect.integer),
                failure TEXT,
                created_at \(dialect.integer) NOT NULL,
                due_at \(dialect.integer) NOT NULL
            )
            """,
            "CREATE INDEX webhook_delivery_due ON webhook_delivery (due_at) WHERE state = 'pending'",
            "CREATE INDEX webhook_delivery_webhook ON webhook_delivery (webhook, id)",
            "CREATE INDEX webhook_delivery_age ON webhook_delivery (created_at)",
        ]
    }

    /// The audit log, and the hash of its latest event.
    private static func auditTables(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE audit_event (
                sequence \(dialect.integer) PRIMARY KEY,
                at \(dialect.integer) NOT NULL,
                actor \(dialect.integer) REFERENCES account (id),
                action TEXT NOT NULL,
                subject TEXT NOT NULL,
                detail TEXT NOT NULL,
                hash TEXT NOT NULL
            )
            """,
            "CREATE INDEX audit_event_source_failed ON audit_event (subject) WHERE action = 'source.failed'",
            """
            CREATE TABLE audit_head (
                one \(dialect.integer) PRIMARY KEY CHECK (one = 1),
                sequence \(dialect.integer) NOT NULL,
                hash TEXT NOT NULL
            )
            """,
            "INSERT INTO audit_head (one, sequence, hash) VALUES (1, 0, '')",
        ]
    }
}

extension Dialect {
    /// Returns a prefix that names the constraint after it in PostgreSQL. SQLite's constraints have no names.
    fileprivate func constraint(_ name: String) -> String { isSQLite ? "" : "CONSTRAINT \(name) " }
}
