/// The declaration that drives erasure. A test fails for a text column that is missing here, and for one that no rule
/// erases although its content requires it.
///
/// Rules run in the order of this list, so a table comes before the tables that it refers to. A project's purge also
/// deletes every row that refers to the project, directly or not.
extension DeclaredTable {
    static let all = replies + versions + review + labeling + files + accounts + settings + service

    /// Selects the tasks of the chunks that erasure `$1` has marked.
    static let markedTasks = "SELECT t.id FROM chunk c JOIN task t ON t.chunk = c.id WHERE c.erasure = $1"

    private static let ofTasks = "task IN (\(markedTasks))"
    private static let deleteWithTasks = ErasureRule.delete(with: .tasks, where: ofTasks)
    private static let deleteWithUser = ErasureRule.delete(with: .user, where: "account = $1")
    private static let erasedProject = "(SELECT e.project FROM erasure e WHERE e.id = $1)"
    private static let erasedText = "'\(AuditEvent.erasedDetail)'"

    /// Deletes the rows that refer to a marked task's rows in `table`, by a column that is named after that table.
    private static func deleteWithTasks(through table: String) -> ErasureRule {
        .delete(with: .tasks, where: "\(table) IN (SELECT x.id FROM \(table) x WHERE x.\(ofTasks))")
    }

    /// Takes a user's comments out of a table whose answers follow their project's current form.
    private static func dropComments(from table: String) -> ErasureRule {
        .dropComments(of: "\(table) x JOIN task t ON t.id = x.task JOIN project p ON p.id = t.project")
    }

    /// The rows of the speaker's project, and of the projects in which the user is a member or has worked.
    private static func inProjects(_ condition: (_ projects: String) -> String) -> [Mention.Person: String] {
        [
            .speaker: condition(erasedProject),
            .user: condition(
                """
                (SELECT m.project FROM membership m WHERE m.account = $1
                 UNION SELECT a.project FROM assignment a WHERE a.annotator = $1
                 UNION SELECT u.project FROM source u WHERE u.uploader = $1)
                """),
        ]
    }

    // MARK: Stored replies

    /// They are encrypted, so all go that were given to somebody who can read the project.
    private static func withdrawReplies(with scope: ErasureScope, in project: String?) -> ErasureRule {
        let readers = project.map {
            """
             AND account IN (SELECT m.account FROM membership m WHERE m.project = \($0)
                             UNION SELECT a.id FROM account a WHERE a.role = 'admin')
            """
        }
        return .set(
            "withdrawn = 1, answer = NULL, state = CASE WHEN state = 'claimed' THEN state ELSE 'applied' END",
            with: scope, where: "withdrawn = 0" + (readers ?? ""))
    }

    private static let replies = [
        DeclaredTable(
            "idempotency_key", [.anything: "answer", .nothingPersonal: "key_hash fingerprint claim state"],
            deleteWithUser, withdrawReplies(with: .user, in: nil), withdrawReplies(with: .tasks, in: erasedProject),
            withdrawReplies(with: .source, in: "(SELECT s.project FROM source s WHERE s.id = $1)"),
            withdrawReplies(with: .project, in: "$1"))
    ]

    // MARK: Versions and their jobs

    private static let versions = [
        // The first actions hold labels, tags and the names of models. Older releases also wrote names of people, files
        // and projects, guidelines and reasons.
        DeclaredTable(
            "audit_event", [.setting: "detail", .nothingPersonal: "action subject hash"],
            .redact(
                [
                    "project.changed", "labels.added", "labels.renamed", "labels.merged", "labels.retired",
                    "labels.restored", "model.connected", "model.changed", "storage.rules", "project.created",
                ], with: .project, subjects: "SELECT 'project ' || id FROM project WHERE id = $1"),
            .redact(
                ["version.tagged", "version.untagged"], with: .project,
                subjects: "SELECT 'version ' || id FROM version WHERE project = $1"),
            .redact(
                ["export.accepted"], with: .project,
                subjects: "SELECT 'job ' || id FROM job WHERE project = $1 AND kind = 'export'"),
            .redact(["export.accepted"], with: .version, subjects: "SELECT 'job ' || id FROM job WHERE version = $1"),
            .redact(["source.failed"], with: .source, subjects: "SELECT 'source ' || id FROM source WHERE id = $1"),
            .redact(["user.created"], with: .user, subjects: "SELECT 'user ' || id FROM account WHERE id = $1")),
        DeclaredTable(
            "training",
            [.versionDetail: "result", .setting: "base_model", .nothingPersonal: "result_without_quotes removed"],
            .set("result = NULL", with: .results, where: "job IN (SELECT j.id FROM job j WHERE j.version = $1)")),
        DeclaredTable("model_file", [.nothingPersonal: "name sha256"]),
        // An erasure has removed the captions that it concerns before its first batch. The rule for tasks repeats what
        // earlier releases did, for their unfinished erasures and their entries in the revocation log.
        DeclaredTable(
            "caption_file",
            [
                .item: "filename language detected_language cues group_name licence consent tracks transcript places "
                    + "warnings",
                .setting: "model", .nothingPersonal: "sha256 content_sha256",
            ],
            .delete(with: .tasks, where: "job IN (\(CaptionJob.unidentified(in: erasedProject)))"),
            // These became tasks after the erasure had begun.
            .delete(with: .tasks, where: "source IN (SELECT source FROM chunk WHERE erasure = $1)"),
            .set("source = NULL, linked_at = NULL", with: .source, where: "source = $1"),
            .delete(with: .user, where: "uploader = $1")),
        DeclaredTable(
            "job",
            [
                .versionDetail: "options gate failure",
                .nothingPersonal: "kind format state worker stage export_name verdict",
            ],
            .delete(with: .source, where: "source = $1"),
            .set(
                """
                options = NULL, gate = NULL, verdict = NULL,
                failure = CASE WHEN state = 'failed' THEN 'Data in this version has been erased; run the job again.' END
                """, with: .results, where: "version = $1"),
            mentions: [
                Mention(in: "options", effect: .clearVersion("version")) { _ in
                    inProjects { "project IN \($0) AND version IS NOT NULL" }
                },
                Mention(in: "failure", effect: .set("failure = \(erasedText)")) { _ in
                    inProjects { "project IN \($0) AND source IS NOT NULL" }
                },
            ]),
        // Destinations stay, so that the operator can find the copies.
        DeclaredTable(
            "version_export",
            [
                .versionDetail: "options reason", .setting: "destination",
                .nothingPersonal: "format manifest_sha256 verdict ordinals",
            ],
            .set(
                "options = NULL, reason = CASE WHEN reason IS NOT NULL THEN \(erasedText) END", with: .version,
                where: "version = $1"),
            .set(
                "reason = \(erasedText)", with: .user,
                where: """
                    reason IS NOT NULL AND destination || '/' IN (
                        SELECT \(StoredExport.folder) FROM version v JOIN job j ON j.version = v.id
                        WHERE \(StoredExport.wasAccepted(by: "$1")))
                    """),
            mentions: [
                Mention(in: "options", "reason", effect: .clearVersion("version")) { _ in
                    inProjects { "version IN (SELECT v.id FROM version v WHERE v.project IN \($0))" }
                }
            ]),
        DeclaredTable(
            "version_vote", [.item: "frozen_answer frozen_key"], deleteWithTasks(through: "annotation"),
            .dropComments(
                in: "frozen_answer", id: "annotation",
                of: """
                    version_vote x JOIN annotation a ON a.id = x.annotation
                    JOIN version_project p ON p.version = x.version
                    """)),
        DeclaredTable("version_unsettled_vote", [.item: "answer_key"], deleteWithTasks),
        DeclaredTable("version_adjudication", [.item: "frozen_answer"], deleteWithTasks(through: "adjudication")),
        DeclaredTable("version_prediction", [.item: "frozen_answer"], deleteWithTasks(through: "prediction")),
        DeclaredTable(
            "version_example", [.item: "group_name label answer_key", .nothingPersonal: "method split"], deleteWithTasks
        ),
        DeclaredTable(
            "version_group", [.item: "group_name", .nothingPersonal: "split"],
            .delete(
                with: .tasks,
                where: """
                    version IN (SELECT v.id FROM version v WHERE v.project = \(erasedProject))
                    AND group_name IN (SELECT COALESCE(c.group_name, s.group_name, s.sha256) FROM chunk c
                                       JOIN source s ON s.id = c.source WHERE c.erasure = $1)
                    AND NOT EXISTS (SELECT 1 FROM version_example x WHERE x.version = version_group.version
                                    AND x.group_name = version_group.group_name)
                    """)),
        // A version that has lost data has to be judged again.
        DeclaredTable(
            "accepted_problem", [.versionDetail: "reason entries", .nothingPersonal: "problem summary"],
            .delete(with: .version, where: "version = $1"),
            .set("reason = \(erasedText)", with: .user, where: "created_by = $1"),
            mentions: [
                Mention(in: "reason", effect: .clearVersion("version")) { _ in
                    inProjects { "version IN (SELECT v.id FROM version v WHERE v.project IN \($0))" }
                }
            ]),
        DeclaredTable("split_tie_task", [:], deleteWithTasks),
        DeclaredTable("split_tie", [.nothingPersonal: "finding"]),
        DeclaredTable("version_sample_gap", [.nothingPersonal: "reason first_tasks"]),
        DeclaredTable("version_judge", [.setting: "model", .nothingPersonal: "problem"]),
        DeclaredTable("version_judge_sample", [.item: "verdict label"], deleteWithTasks),
        DeclaredTable("version_judge_tally", [.setting: "verdict label", .nothingPersonal: "kind"]),
        DeclaredTable("version_label", [.setting: "label"]),
        DeclaredTable("version_tag", [.setting: "name"]),
        DeclaredTable(
            "version_project",
            [.setting: "name guidelines form", .nothingPersonal: "kind task_order order_seed match_rule"]),
        DeclaredTable(
            "version", [.versionDetail: "task_filter", .nothingPersonal: "name digest seed test_origin"],
            .set("task_filter = '{}'", with: .version, where: "id = $1 AND task_filter IS NOT NULL"),
            mentions: [
                Mention(in: "task_filter", effect: .clearVersion("id")) { _ in inProjects { "project IN \($0)" } }
            ]
        ),
    ]

    // MARK: Review

    private static let review = [
        DeclaredTable(
            "group_act", [.item: "label", .note: "note", .nothingPersonal: "action"],
            .set(
                "label = CASE WHEN label IS NOT NULL THEN '' END, note = ''", with: .tasks,
                where: """
                    id IN (SELECT d.group_act FROM adjudication d WHERE d.\(ofTasks))
                    OR id IN (SELECT m.act FROM group_act_move m WHERE m.\(ofTasks))
                    OR task_group IN (SELECT m.task_group FROM task_group_member m WHERE m.\(ofTasks))
                    """),
            .set("note = ''", with: .user, where: "expert = $1 AND note <> ''")),
        DeclaredTable("group_act_move", [:], deleteWithTasks),
        DeclaredTable("group_act_state", [.nothingPersonal: "before_act after_act"]),
        // A group that is not settled needs two tasks.
        DeclaredTable(
            "task_group", [.nothingPersonal: "basis state"],
            .set(
                """
                revision = revision + 1, state = CASE
                    WHEN state IN ('proposed', 'confirmed') AND (
                        SELECT COUNT(*) FROM task_group_member m JOIN task t ON t.id = m.task
                        JOIN chunk c ON c.id = t.chunk WHERE m.task_group = task_group.id AND c.erasure IS NULL) < 2
                    THEN 'dissolved' ELSE state END
                """, with: .tasks, where: "id IN (SELECT m.task_group FROM task_group_member m WHERE m.\(ofTasks))")),
        DeclaredTable(
            "task_group_member", [:],
            .delete(
                with: .tasks,
                where: """
                    task_group IN (SELECT g.id FROM task_group g JOIN task_group_member m ON m.task_group = g.id
                                   WHERE g.state = 'dissolved' AND m.\(ofTasks))
                    """), deleteWithTasks),
        // An action keeps its label and note only while it runs, and has tasks that need them.
        DeclaredTable(
            "task_action", [.item: "label", .note: "note", .nothingPersonal: "action state"],
            .set(
                "label = '', note = ''", with: .tasks,
                where: """
                    id IN (SELECT i.task_action FROM task_action_item i WHERE i.\(ofTasks)) AND NOT EXISTS (
                        SELECT 1 FROM task_action_item i WHERE i.task_action = task_action.id AND NOT i.\(ofTasks))
                    """),
            .set("note = ''", with: .user, where: "expert = $1 AND note <> ''")),
        DeclaredTable("task_action_item", [.nothingPersonal: "outcome"], deleteWithTasks),
        DeclaredTable("former_spelling", [.item: "transcripts", .nothingPersonal: "table_name"], deleteWithTasks),
        DeclaredTable("task_action_skip", [:], deleteWithTasks),
        DeclaredTable("spot_check", [.nothingPersonal: "method"], deleteWithTasks),
        DeclaredTable("replaced_label", [.item: "label answer_key", .nothingPersonal: "method"], deleteWithTasks),
        DeclaredTable("adjudication_error", [.setting: "name"], deleteWithTasks(through: "adjudication")),
        DeclaredTable(
            "adjudication", [.item: "label answer_key", .note: "note", .nothingPersonal: "action"], deleteWithTasks,
            .set("note = ''", with: .user, where: "expert = $1 AND note <> ''")),
        DeclaredTable(
            "flag_comment", [.note: "text"], deleteWithTasks(through: "flag"),
            .delete(with: .user, where: "author = $1")),
        DeclaredTable("flag", [.nothingPersonal: "reason"], deleteWithTasks),
        DeclaredTable(
            "answer_return", [.item: "answer", .note: "remark"], deleteWithTasks,
            dropComments(from: "answer_return"),
            .set("remark = ''", with: .user, where: "annotator = $1 OR reviewer = $1")),
    ]

    // MARK: Labeling

    /// SQL condition: an `allocation` by group or column covers a chunk whose `erasure` meets the condition.
    private static func coversChunk(withErasure condition: String, _ dialect: Dialect) -> String {
        """
        EXISTS (SELECT 1 FROM source s JOIN chunk c ON c.source = s.id
                WHERE s.project = allocation.project AND c.erasure \(condition) AND allocation.value = CASE
                    WHEN allocation.basis = 'group' THEN COALESCE(c.group_name, s.group_name)
                    ELSE \(dialect.importedValue(of: "allocation.column_name")) END)
        """
    }

    private static let byValue = "project = \(erasedProject) AND basis IN ('group', 'column')"
    private static let endAllocation = "value = '', ended_at = COALESCE(ended_at, $2)"

    private static let labeling = [
        // An allocation loses a value that only erased tasks had. A required skill outlives an erased file, because it
        // also guards the files to come.
        DeclaredTable(
            "allocation", [.item: "value", .setting: "column_name skill", .nothingPersonal: "basis"],
            ErasureRule(scope: .tasks, effect: .set(endAllocation)) { dialect in
                """
                \(byValue) AND (permanent = 0 OR (SELECT e.kind FROM erasure e WHERE e.id = $1) = 'speaker')
                AND \(coversChunk(withErasure: "= $1", dialect)) AND NOT \(coversChunk(withErasure: "IS NULL", dialect))
                """
            },
            mentions: [
                Mention(in: "value", effect: .set(endAllocation)) { dialect in
                    [.speaker: "\(byValue) AND value = $2 AND NOT \(coversChunk(withErasure: "IS NULL", dialect))"]
                }
            ]),
        DeclaredTable("allocation_person", [:], deleteWithUser),
        DeclaredTable("acceptance_task", [.nothingPersonal: "outcome"], deleteWithTasks),
        DeclaredTable("gold_answer", [:], deleteWithTasks(through: "annotation")),
        DeclaredTable("gold", [.item: "answer answer_key"], deleteWithTasks),
        DeclaredTable("settled_part", [.item: "label answer_key", .nothingPersonal: "method"], deleteWithTasks),
        DeclaredTable("consensus", [.item: "label answer_key", .nothingPersonal: "method"], deleteWithTasks),
        DeclaredTable(
            "uncounted_answer", [.item: "answer", .nothingPersonal: "reason"], deleteWithTasks,
            dropComments(from: "uncounted_answer")),
        // An erased user's answers stay under their ID, because labels depend on them.
        DeclaredTable(
            "annotation", [.item: "answer answer_key"], deleteWithTasks,
            dropComments(from: "annotation")),
        DeclaredTable("assignment", [.item: "committed", .nothingPersonal: "state"], deleteWithTasks),
        DeclaredTable("offer_prediction", [:], deleteWithTasks(through: "prediction")),
        DeclaredTable("relabeled_prediction", [.item: "answer_key"], deleteWithTasks(through: "prediction")),
        DeclaredTable("prediction", [.item: "label answer_key words reason", .setting: "model"], deleteWithTasks),
        DeclaredTable(
            "model_task", [.item: "problem_detail", .setting: "model", .nothingPersonal: "outcome problem"],
            deleteWithTasks),
        DeclaredTable("task_vector", [.item: "stamp vector"], deleteWithTasks),
        DeclaredTable("answer_reader", [:], deleteWithTasks),
        // The segment comes first, so that a build under way cannot store its filter afterwards.
        DeclaredTable(
            "text_segment", [:],
            .set(TextSegment.reset, with: .tasks, where: "id IN (\(TextSegment.covering(markedTasks)))")),
        DeclaredTable(
            "text_filter", [.item: "masks"],
            .delete(with: .tasks, where: "segment IN (\(TextSegment.covering(markedTasks)))")),
        DeclaredTable(
            "task", [.item: "item", .nothingPersonal: "state"], .delete(with: .tasks, where: "id IN (\(markedTasks))")),
        DeclaredTable(
            "chunk_file", [.nothingPersonal: "sha256"],
            .delete(with: .tasks, where: "chunk IN (SELECT id FROM chunk WHERE erasure = $1)")),
        DeclaredTable(
            "chunk_speaker", [.item: "name"],
            .delete(with: .tasks, where: "chunk IN (SELECT id FROM chunk WHERE erasure = $1)")),
        DeclaredTable(
            "chunk_timing", [.item: "parts", .nothingPersonal: "origin"],
            .delete(with: .tasks, where: "chunk IN (SELECT id FROM chunk WHERE erasure = $1)")),
        DeclaredTable(
            "chunk_profile", [.item: "profile", .nothingPersonal: "stamp"],
            .delete(with: .tasks, where: "chunk IN (SELECT id FROM chunk WHERE erasure = $1)")),
        DeclaredTable(
            "chunk",
            [
                .item: "text option_a option_b group_name speaker metadata",
                .nothingPersonal: "cut media_key media_sha256",
            ],
            .delete(with: .tasks, where: "erasure = $1")),
    ]

    // MARK: Files

    /// The files that have rows of both the speaker and others, those that have none to tell by (transcripts, archives
    /// and failed files), and the files of the user's projects.
    private static let relatedSources = inProjects { "project IN \($0)" }.merging([
        .speaker: """
        id IN (SELECT c.source FROM chunk c WHERE c.erasure = $1)
        AND EXISTS (SELECT 1 FROM chunk c WHERE c.source = source.id AND c.erasure IS NULL)
        OR project = \(erasedProject) AND (import_as IS NOT NULL OR state = 'failed')
        """
    ]) { $1 }

    private static let files = [
        DeclaredTable(
            "upload",
            [
                .fileDetail: "filename group_name language licence consent import_model import_author",
                .nothingPersonal: "sha256 cutting import_as import_cut",
            ],
            .delete(with: .source, where: "source = $1"),
            .delete(with: .speaker, where: "project = $1 AND group_name = $2"),
            .delete(with: .user, where: "uploader = $1"),
            mentions: [
                Mention(in: "filename", effect: .renameFile) { _ in
                    inProjects { "project IN \($0)" }.filter { $0.key == .user }
                }
            ]),
        DeclaredTable(
            "source_header", [.fileDetail: "name", .nothingPersonal: "role"],
            .delete(with: .source, where: "source = $1")),
        DeclaredTable(
            "source_segment", [.item: "item speaker group_name metadata"], .delete(with: .source, where: "source = $1")),
        DeclaredTable("companion_speaker", [.fileDetail: "name"], .delete(with: .source, where: "source = $1")),
        DeclaredTable("companion_name", [:], .delete(with: .source, where: "source = $1")),
        DeclaredTable("companion_recording", [:], .delete(with: .source, where: "source = $1 OR recording = $1")),
        DeclaredTable("former_language", [.fileDetail: "language"], .delete(with: .source, where: "source = $1")),
        DeclaredTable("source_column", [.fileDetail: "name"], .delete(with: .source, where: "source = $1")),
        DeclaredTable(
            "source",
            [
                .fileDetail: "filename failure warnings group_name language detected_language licence consent "
                    + "import_model import_author",
                .nothingPersonal: "sha256 kind state origin cutting import_as import_cut waits_for",
            ],
            .delete(with: .source, where: "id = $1"),
            .set("group_name = NULL", with: .speaker, where: "project = $1 AND group_name = $2"),
            mentions: [
                Mention(in: "filename", effect: .renameFile) { _ in relatedSources },
                Mention(in: "failure", effect: .set("failure = \(erasedText)")) { _ in relatedSources },
                Mention(in: "import_author", effect: .set("import_author = NULL")) { _ in relatedSources },
                Mention(in: "warnings", effect: .set("warnings = \(erasedText)")) { _ in relatedSources },
                Mention(in: "consent", effect: .set("consent = \(erasedText)")) { _ in
                    relatedSources.filter { $0.key == .speaker }
                },
            ]),
    ]

    // MARK: Accounts

    private static let accounts = [
        DeclaredTable("session", [.nothingPersonal: "token_hash"], deleteWithUser),
        DeclaredTable("api_token", [.identity: "name", .nothingPersonal: "token_hash scopes"], deleteWithUser),
        DeclaredTable("identity", [.identity: "issuer subject"], deleteWithUser),
        DeclaredTable(
            "reset_link", [.nothingPersonal: "token_hash"],
            .delete(with: .user, where: "account = $1 OR created_by = $1")
        ),
        DeclaredTable(
            "invitation", [.identity: "invitee", .nothingPersonal: "token_hash role"],
            .delete(with: .user, where: "created_by = $1"),
            mentions: [Mention(in: "invitee", effect: .set("invitee = NULL")) { _ in [.user: "invitee IS NOT NULL"] }]),
        DeclaredTable("preference", [.identity: "name value"], deleteWithUser),
        DeclaredTable("member_skill", [.setting: "skill"], deleteWithUser),
        DeclaredTable("join_request", [:], deleteWithUser),
        DeclaredTable("membership", [.nothingPersonal: "role"], deleteWithUser),
        // The control character keeps the new `name_key` apart from real user names.
        DeclaredTable(
            "account", [.identity: "name name_key password_hash", .nothingPersonal: "role"],
            .set(
                "name = 'erased-' || id, name_key = '\u{1}' || id, password_hash = '', role = 'member', erased_at = $2",
                with: .user, where: "id = $1")),
    ]

    // MARK: Settings of a project

    private static let settings = [
        DeclaredTable("acceptance", [.setting: "model", .nothingPersonal: "seed"]),
        DeclaredTable("classifier", [.nothingPersonal: "features failure inputs"]),
        DeclaredTable("offer", [.setting: "model", .nothingPersonal: "stamp"]),
        DeclaredTable("offer_label", [.setting: "label"]),
        DeclaredTable("random_sample", [.nothingPersonal: "unit"]),
        DeclaredTable("sample_look", [.nothingPersonal: "evidence"]),
        DeclaredTable("former_label", [.setting: "label successor"]),
        DeclaredTable("judge_version", [.setting: "judge model prompt guidelines instructions fields"]),
        DeclaredTable("label_description", [.setting: "label description"]),
        DeclaredTable(
            "model",
            [
                .setting: "url name version prompt label_config currency sealed_key key_variable quorum_url",
                .nothingPersonal: "api",
            ]),
        DeclaredTable("model_debut", [.setting: "name"]),
        // A problem that may quote a task is kept with that task only.
        DeclaredTable(
            "model_run",
            [.setting: "model first_model problem_detail", .nothingPersonal: "state scope audio_token_hash problem"]),
        DeclaredTable("pause", [.nothingPersonal: "reason"]),
        DeclaredTable("project_error_kind", [.setting: "name"]),
        DeclaredTable("project_label", [.setting: "label"]),
        DeclaredTable("project_wording", [.setting: "question lowest_rating highest_rating"]),
        // Without rules, retention leaves the project to the purge.
        DeclaredTable(
            "storage_rule", [.setting: "types", .nothingPersonal: "media_after"],
            .delete(with: .project, where: "project = $1")),
        DeclaredTable("transcription_aid", [.setting: "tags speaker_tags glossary"]),
        DeclaredTable("webhook", [.setting: "url secret disabled_because", .nothingPersonal: "events"]),
        // Events hold IDs, counts and the names of models, but nothing of a task's content or a person.
        DeclaredTable("webhook_delivery", [.setting: "payload failure", .nothingPersonal: "event state"]),
        DeclaredTable("webhook_outbox", [.setting: "data", .nothingPersonal: "event"]),
        DeclaredTable(
            "project",
            [
                .setting: "name deleted_name guidelines form",
                .nothingPersonal: "order_seed kind match_rule task_order purge_stage",
            ],
            .set(
                "name = ' deleted ' || id, deleted_name = '', guidelines = '', form = NULL", with: .project,
                where: "id = $1")),
    ]

    // MARK: The service's own records

    private static let service = [
        DeclaredTable("audit_head", [.nothingPersonal: "hash"]),
        DeclaredTable("erasure", [.nothingPersonal: "kind"]),
        DeclaredTable("erasure_file", [.nothingPersonal: "kind name"]),
        // A digest, which expires within minutes.
        DeclaredTable("login_failure", [.nothingPersonal: "key"]),
        DeclaredTable("media_location", [.nothingPersonal: "name"]),
        DeclaredTable("media_mark", [.nothingPersonal: "deployment place turn next_turn"]),
        DeclaredTable(
            "operation", [.erasureSubject: "speaker", .nothingPersonal: "kind"],
            .delete(with: .speaker, where: "project = $1 AND speaker = $2")),
        DeclaredTable("revocation", [.nothingPersonal: "key entry"]),
        DeclaredTable("stored_size", [.nothingPersonal: "name stamp"]),
        DeclaredTable("worker", [.nothingPersonal: "token kinds"]),
    ]
}
