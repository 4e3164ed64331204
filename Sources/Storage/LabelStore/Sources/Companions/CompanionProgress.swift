import QuorumCore
package import ServiceRecords

/// What a companion file needs before it can be imported.
package enum CompanionNeed: String, Sendable, Codable, CaseIterable {
    case recording
    /// An untimed text needs drafts to be aligned with.
    case timedWords = "timed_words"
}

/// Which recordings an import of a companion file reached, and what it still waits for.
package struct CompanionProgress: Sendable, Codable, Equatable {
    package var recordings: [SourceID] = []
    package var need: CompanionNeed?
    /// The missing recordings that the file names.
    package var names: [String] = []
    /// Who speaks in the parts that wait, so that an erasure finds them.
    package var speakers: Set<String> = []
    /// Whether the recording that the file is named after is missing.
    package var lacksNamesake = false
    /// How many tasks had a draft when a text was read. It is read again when more have one.
    package var heardTasks = 0
    /// Whether a text was aligned with those drafts.
    package var isAligned = false

    package init() {}

    enum CodingKeys: String, CodingKey {
        case recordings, names, speakers
        case need = "waits_for"
        case lacksNamesake = "lacks_namesake"
        case heardTasks = "heard_tasks"
        case isAligned = "aligned"
    }

    package mutating func wait(for name: String?, orNamesake: Bool, speakers: [String]) {
        self.speakers.formUnion(speakers)
        need = .recording
        if let name { names.append(name) }
        lacksNamesake = lacksNamesake || orNamesake
    }
}
