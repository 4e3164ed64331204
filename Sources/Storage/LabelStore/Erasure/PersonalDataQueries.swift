internal import QuorumCore
internal import ServiceRecords

/// The queries behind a personal data export.
enum PersonalDataQueries {
    struct Query: Sendable {
        let record: String
        let names: [String]
        let sql: String

        /// - Parameters:
        ///   - names: Space-separated columns.
        ///   - rest: The query from `FROM` on. `$1` identifies the person.
        fileprivate init(_ record: String, _ names: String, _ rest: String) {
            self.record = record
            let columns = names.split(separator: " ")
            self.names = columns.map { String($0.split(separator: ".").last ?? $0) }
            sql = "SELECT \(columns.joined(separator: ", ")) \(rest)"
        }
    }

    /// `$1` is the user ID.
    static let user = [
        Query("account", "a.id a.name a.role a.created_at", "FROM account a WHERE a.id = $1"),
        Query("session", "s.created_at s.expires_at", "FROM session s WHERE s.account = $1 ORDER BY s.created_at"),
        Query(
            "token", "k.id k.name k.scopes k.project k.created_at k.expires_at",
            "FROM api_token k WHERE k.account = $1 ORDER BY k.id"),
        Query("identity", "i.issuer i.subject i.connected_at", "FROM identity i WHERE i.account = $1 ORDER BY i.id"),
        Query("preference", "p.name p.value", "FROM preference p WHERE p.account = $1 ORDER BY p.name"),
        Query("membership", "m.project m.role m.since", "FROM membership m WHERE m.account = $1 ORDER BY m.project"),
        Query("join request", "r.project r.created_at", "FROM join_request r WHERE r.account = $1 ORDER BY r.project"),
        Query("skill", "k.project k.skill", "FROM member_skill k WHERE k.account = $1 ORDER BY k.project, k.skill"),
        Query("allocation", "p.allocation", "FROM allocation_person p WHERE p.account = $1 ORDER BY p.allocation"),
        Query(
            "invitation", "i.id i.project i.role i.created_at i.expires_at",
            "FROM invitation i WHERE i.created_by = $1 ORDER BY i.id"),
        Query("reset link", "l.created_at l.expires_at", "FROM reset_link l WHERE l.account = $1"),
        Query(
            "pause", "p.project p.reason p.created_at p.lifted_at",
            "FROM pause p WHERE p.annotator = $1 ORDER BY p.id"),
        Query("upload", "s.project s.id s.filename s.created_at", "FROM source s WHERE s.uploader = $1 ORDER BY s.id"),
        Query(
            "unfinished upload", "u.project u.id u.filename u.group_name u.position u.length u.created_at u.expires_at",
            "FROM upload u WHERE u.uploader = $1 AND u.source IS NULL ORDER BY u.id"),
        Query(
            "upload for captions", "j.project f.job f.filename j.created_at",
            "FROM \(CaptionJob.tables) WHERE f.uploader = $1 ORDER BY f.job"),
        Query(
            "accepted problem", "p.version p.problem p.reason p.created_at",
            "FROM accepted_problem p WHERE p.created_by = $1 ORDER BY p.id"),
        Query("assignment", "a.task a.state a.created_at", "FROM assignment a WHERE a.annotator = $1 ORDER BY a.id"),
        Query("answer", "a.task a.answer a.submitted_at", "FROM annotation a WHERE a.annotator = $1 ORDER BY a.id"),
        Query(
            "uncounted answer", "u.task u.answer u.reason u.submitted_at",
            "FROM uncounted_answer u WHERE u.annotator = $1 ORDER BY u.id"),
        Query(
            "answer before respelling", "f.task f.transcripts",
            """
            FROM annotation a JOIN former_spelling f ON f.task = a.task AND f.table_name = 'annotation' AND f.row_id = a.id
            WHERE a.annotator = $1 ORDER BY a.id, f.task_action
            """),
        Query(
            "remark", "r.task r.annotator r.reviewer r.remark r.created_at",
            "FROM answer_return r WHERE r.annotator = $1 OR r.reviewer = $1 ORDER BY r.id"),
        Query("flag", "f.task f.id f.reason f.created_at", "FROM flag f WHERE f.author = $1 ORDER BY f.id"),
        Query("comment", "m.flag m.text m.created_at", "FROM flag_comment m WHERE m.author = $1 ORDER BY m.id"),
        Query("reading of answers", "r.task", "FROM answer_reader r WHERE r.account = $1 ORDER BY r.task"),
        Query("reading of a version", "r.version", "FROM version_reader r WHERE r.account = $1 ORDER BY r.version"),
        Query(
            "gold answer", "g.project g.annotation g.matches",
            "FROM gold_answer g WHERE g.annotator = $1 ORDER BY g.annotation"),
        Query(
            "decision", "d.task d.action d.label d.note d.created_at",
            "FROM adjudication d WHERE d.expert = $1 ORDER BY d.id"),
        Query(
            "spot check", "k.task k.checked_at k.correction",
            "FROM spot_check k WHERE k.reviewer = $1 AND k.checked_at IS NOT NULL ORDER BY k.task"),
        Query(
            "group act", "g.project g.id g.task_group g.action g.label g.note g.created_at",
            "FROM group_act g WHERE g.expert = $1 ORDER BY g.id"),
        Query(
            "action on tasks", "x.project x.id x.action x.created_at",
            "FROM task_action x WHERE x.expert = $1 ORDER BY x.id"),
        Query(
            "acceptance", "a.project a.id a.model a.threshold a.created_at",
            "FROM acceptance a WHERE a.manager = $1 ORDER BY a.id"),
        Query("erasure", "e.project e.id e.kind e.created_at", "FROM erasure e WHERE e.actor = $1 ORDER BY e.id"),
        Query(
            "event", "e.sequence e.at e.action e.subject e.detail",
            "FROM audit_event e WHERE e.actor = $1 ORDER BY e.sequence"),
    ]

    /// `$1` is the user as an audit subject, such as `user 7`.
    static let userBySubject = [
        Query(
            "event about", "e.sequence e.at e.action e.subject e.detail",
            "FROM audit_event e WHERE e.subject = $1 ORDER BY e.sequence")
    ]

    private static let tasks = """
        FROM source s JOIN chunk c ON c.source = s.id JOIN task t ON t.chunk = c.id
        """
    private static let isSpeaker = "WHERE \(Chunk.isOfSpeaker("$1"))"

    /// `$1` is the speaker's group name.
    static let speaker = [
        Query(
            "source", "s.project s.id s.filename s.sha256 s.language s.licence s.consent s.created_at",
            "FROM source s WHERE s.group_name = $1 ORDER BY s.id"),
        Query(
            "unfinished upload", "u.project u.id u.filename u.position u.length u.created_at u.expires_at",
            "FROM upload u WHERE u.group_name = $1 AND u.source IS NULL ORDER BY u.id"),
        Query(
            "captions", "j.project f.job f.filename f.licence f.consent f.cues j.created_at",
            "FROM \(CaptionJob.tables) WHERE f.group_name = $1 ORDER BY f.job"),
        Query(
            "chunk",
            """
            s.project c.source c.id c.text c.option_a c.option_b c.metadata c.media_key c.start_time c.end_time
            """,
            "FROM source s JOIN chunk c ON c.source = s.id \(isSpeaker) ORDER BY c.id"),
        Query(
            "answer", "a.task a.answer a.submitted_at",
            "\(tasks) JOIN annotation a ON a.task = t.id \(isSpeaker) ORDER BY a.id"),
        Query(
            "uncounted answer", "u.task u.answer u.reason u.submitted_at",
            "\(tasks) JOIN uncounted_answer u ON u.task = t.id \(isSpeaker) ORDER BY u.id"),
        Query(
            "remark", "r.task r.answer r.remark r.created_at",
            "\(tasks) JOIN answer_return r ON r.task = t.id \(isSpeaker) ORDER BY r.id"),
        Query(
            "comment", "f.task f.reason m.text m.created_at",
            "\(tasks) JOIN flag f ON f.task = t.id JOIN flag_comment m ON m.flag = f.id \(isSpeaker) ORDER BY m.id"),
        Query(
            "prediction", "p.task p.model p.label p.reason",
            "\(tasks) JOIN prediction p ON p.task = t.id \(isSpeaker) ORDER BY p.id"),
        Query(
            "gold", "g.task g.answer g.created_at", "\(tasks) JOIN gold g ON g.task = t.id \(isSpeaker) ORDER BY g.id"),
        Query(
            "decision", "d.task d.action d.label d.note d.created_at",
            "\(tasks) JOIN adjudication d ON d.task = t.id \(isSpeaker) ORDER BY d.id"),
        Query(
            "replaced label", "r.task r.label r.method r.decided_at",
            "\(tasks) JOIN replaced_label r ON r.task = t.id \(isSpeaker) ORDER BY r.correction"),
        Query(
            "former spelling", "f.task f.transcripts",
            """
            \(tasks) JOIN former_spelling f ON f.task = t.id \(isSpeaker)
            ORDER BY f.task, f.task_action, f.table_name, f.row_id
            """),
        Query(
            "earlier label", "r.task r.label r.method r.decided_at",
            "\(tasks) JOIN settled_part r ON r.task = t.id \(isSpeaker) ORDER BY r.task"),
        Query(
            "label", "l.task l.label l.method l.decided_at",
            "\(tasks) JOIN consensus l ON l.task = t.id \(isSpeaker) ORDER BY l.task"),
        Query(
            "example", "e.version e.task e.label",
            "\(tasks) JOIN version_example e ON e.task = t.id \(isSpeaker) ORDER BY e.version, e.ordinal"),
    ]
}
