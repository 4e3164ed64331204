internal import QuorumCore
internal import ServiceRecords

extension Chunk {
    /// SQL condition: `chunk c` of `source s` has this speaker or group. Captions and tables of texts have their
    /// speakers among the metadata.
    static func isOfSpeaker(_ name: String) -> String {
        """
        (\(hasSpeakerColumn(with: name)) OR \(name) IN (COALESCE(c.group_name, s.group_name), c.speaker)
         OR \(hasVoice(of: name)))
        """
    }

    /// SQL condition: one of the `SpeakerColumns` of `chunk c` has this name, however the column is spelled. The
    /// metadata is read as it is, so this also finds the rows that earlier releases imported.
    private static func hasSpeakerColumn(with name: String) -> String {
        func isNamed(_ cell: String, _ columns: [String]) -> String {
            let keys = Set(columns.map { "'\($0.filter { $0 != "_" })'" }).sorted().joined(separator: ", ")
            return "LOWER(REPLACE(REPLACE(REPLACE(\(cell).key, '_', ''), '-', ''), ' ', '')) IN (\(keys))"
        }
        let metadata = "json(\(Dialect.metadataText))"
        let own = SpeakerColumns.all.filter { $0 != SpeakerColumns.client }
        let stems = Set(SpeakerColumns.all.map { $0.prefix { $0 != "_" } }).sorted()
        // A column of whole numbers with a gap is often stored as floats, so that 19 becomes 19.0.
        let text = "CAST(\(name) AS TEXT)"
        let asFloat = "CASE WHEN LTRIM(\(text), '0123456789') = '' THEN \(text) || '.0' END"
        // Most rows have no such column, and need not be parsed.
        let mayHaveColumn = stems.map { "LOWER(c.metadata) LIKE '%\($0)%'" }.joined(separator: " OR ")
        return """
            CASE WHEN \(mayHaveColumn) THEN EXISTS (
                SELECT 1 FROM json_each(\(metadata)) cell
                WHERE (\(isNamed("cell", own)) OR \(isNamed("cell", [SpeakerColumns.client])) AND NOT EXISTS (
                    SELECT 1 FROM json_each(\(metadata)) other WHERE \(isNamed("other", own))))
                AND TRIM(CAST(\(metadata) ->> cell.key AS TEXT)) IN (\(name), \(asFloat))) END
            """
    }

    /// SQL condition: an imported transcript has this speaker's words in `chunk c`, perhaps among others'.
    fileprivate static func hasVoice(of name: String) -> String {
        "EXISTS (SELECT 1 FROM chunk_speaker voice WHERE voice.chunk = c.id AND voice.name = \(name))"
    }
}

extension ErasureSubject {
    /// The argument `$2` of the conditions below.
    var value: any SQLConvertible {
        switch self {
        case .source(let id): id
        case .speaker(let name): name
        }
    }

    /// SQL condition: `chunk c` of `source s` belongs to the subject.
    var chunkCondition: String {
        switch self {
        case .source: "s.id = $2"
        case .speaker:
            // A moved cut can show that a neighbour's replaced chunk has some of the speaker's audio.
            """
            (\(Chunk.isOfSpeaker("$2")) OR c.replaced_at IS NOT NULL AND EXISTS (
                SELECT 1 FROM chunk o WHERE o.source = c.source AND o.original_ordinal IS NOT NULL
                    AND o.first_unit < c.end_unit AND c.first_unit < o.end_unit
                    AND COALESCE(o.channel, -1) = COALESCE(c.channel, -1)
                    AND $2 IN (COALESCE(o.group_name, s.group_name), o.speaker)))
            """
        }
    }

    /// SQL condition: `source s` belongs entirely to the subject, is not cut yet and has some of them, or is a
    /// companion with their words.
    var sourceCondition: String {
        let isCompanion =
            "EXISTS (SELECT 1 FROM companion_recording k JOIN source r ON r.id = k.recording WHERE k.source = s.id"
        return switch self {
        case .source: "(s.id = $2 OR \(isCompanion) AND r.id = $2))"
        case .speaker:
            """
            (NOT EXISTS (SELECT 1 FROM chunk c WHERE c.source = s.id AND \(Chunk.isOfSpeaker("$2")) IS NOT TRUE)
             AND (s.group_name = $2 OR EXISTS (SELECT 1 FROM chunk c WHERE c.source = s.id)
                  OR EXISTS (SELECT 1 FROM source_segment g WHERE g.source = s.id AND $2 IN (g.speaker, g.group_name)))
             OR EXISTS (SELECT 1 FROM companion_speaker k WHERE k.source = s.id AND k.name = $2)
             OR \(isCompanion) AND (r.group_name = $2 OR r.blob_erased_at IS NOT NULL OR EXISTS (
                SELECT 1 FROM chunk c WHERE c.source = r.id
                AND ($2 IN (c.group_name, c.speaker) OR \(Chunk.hasVoice(of: "$2")))))))
            """
        }
    }

    var kind: Tombstone.Kind { if case .source = self { .source } else { .speaker } }

    var notFoundError: StoreError {
        switch self {
        case .source(let id): StoreError(.notFound, "The project has no source \(id).")
        case .speaker(let name):
            StoreError(.notFound, "The project has no data for a group named \"\(name)\".", field: "speaker")
        }
    }
}
