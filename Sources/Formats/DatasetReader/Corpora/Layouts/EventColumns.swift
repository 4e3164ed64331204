internal import QuorumCore
internal import TableIO

/// The columns of AudioSet's strong labels, or of DCASE's lists of sound events.
struct EventColumns {
    private static let layouts = [
        ["segment_id", "start_time_seconds", "end_time_seconds", "label"],
        ["filename", "onset", "offset", "event_label"],
    ]

    /// Those of the recording, the start, the end and the label.
    private let names: [String]

    var recording: String { names[0] }
    var start: String { names[1] }
    var end: String { names[2] }

    /// Returns nil for any other table, and if the project has no use for events.
    ///
    /// Without a project, the table must come with recordings.
    init?(_ table: Table, in set: FileSet, for destination: (any ClipDestination)?) {
        guard destination?.asksForSegments ?? !set.recordingStems.isEmpty else { return nil }
        self.init(table)
    }

    /// Returns nil for any other table.
    init?(_ table: Table) {
        let found = Self.layouts.map { $0.compactMap { ColumnLookup.find($0, in: table) } }
        guard let names = found.first(where: { $0.count == 4 }) else { return nil }
        self.names = names
    }

    /// Gives a row the usual names. AudioSet's framed labels also list what is not heard, which is no event.
    func rename(in record: inout CorpusReader.Record) {
        let isAbsent = record.removeValue(forKey: "present")?.text == "NOT_PRESENT"
        for (own, usual) in zip(names.dropFirst(), ["start", "end", "label"]) {
            var value = record.removeValue(forKey: own)
            // These clips are too short for a comma to separate thousands.
            if usual != "label", let text = value?.text { value = .string(text.replacing(",", with: ".")) }
            record[usual] = isAbsent ? nil : value
        }
    }
}
