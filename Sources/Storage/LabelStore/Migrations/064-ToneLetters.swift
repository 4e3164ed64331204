internal import Consensus
internal import QuorumCore
internal import ServiceRecords

extension Schema {
    /// Recomputes the keys of texts that new answers will be compared with, because keys now keep tone letters and more
    /// kinds of apostrophe. Settled tasks and frozen versions stay as they are.
    static func v64ToneLetters(_ db: any Connection) throws(StoreError) {
        var questions: [ProjectID: any Question] = [:]
        for row in try db.all(
            """
            SELECT id, kind, form, normalisation, match_rule FROM project
            WHERE kind IN ('transcription', 'text', 'form')
            """)
        {
            var row = row
            let (id, kind): (ProjectID, TaskKind) = try (row.next(), row.next())
            let form = try Form.stored(row.next())
            var matching = Matching()
            matching.normalisation = TextNormalisation(rawValue: try row.next())
            matching.match = try row.next()
            questions[id] =
                (form ?? Form(asking: QuestionSettings(kind: kind, matching: matching))).question(agree: 1)
        }
        try recomputeUnsettledKeys(db, by: questions) { answer in
            answer.unicodeScalars.contains {
                "\u{02BC}\u{05F3}\u{2018}".unicodeScalars.contains($0)
                    || !$0.isASCII && $0.properties.generalCategory == .modifierSymbol
            }
        }
    }
}
