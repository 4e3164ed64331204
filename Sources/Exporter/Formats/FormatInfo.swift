package import QuorumCore

/// What the command line, the API and the export planner need to know about a format.
package struct FormatInfo: Sendable {
    /// How the examples of a split are divided into shards.
    package enum Sharding: Sendable, Hashable {
        /// Shards are filled up to `ExportOptions.shardSize`, or else up to this many bytes.
        case bySize(default: Int64)
        case perSplit
        case perSource
    }

    /// How much of a form a format holds.
    package enum FormSupport: Sendable {
        /// One question, and the text or recording that it is about.
        case subject
        /// One question, and all texts.
        case texts
        case textsAndPictures
        /// All questions, all texts and a main recording.
        case whole
        case wholeWithFiles

        /// Whether it has a place for the files in such fields.
        func holds(_ type: FormField.Content) -> Bool {
            self == .wholeWithFiles || self == .textsAndPictures && type == .image
        }
    }

    /// The value of `--format`.
    package let name: String
    /// Other accepted spellings of the name.
    package var aliases: [String] = []
    package let title: String
    /// One line on which files are written and what reads them.
    package let summary: Message
    /// The kinds of project that the format can hold.
    package var kinds = Set(TaskKind.allCases)
    /// The media that the format can hold.
    package var media: Set<MediaKind> = [.audio, .text]
    /// Whether one export can hold both recordings and texts.
    package var mixesMedia = true
    /// Whether the format can hold computed features.
    package var storesFeatures = false
    /// Whether the format has a place for `ExportOptions.columns`.
    package var storesExtraColumns = true
    /// Whether the writer needs the content of recordings.
    package var needsRecordings = true
    package var sharding = Sharding.bySize(default: ExportOptions.defaultShardSize)
    /// Optional columns that the format always writes.
    package var impliedColumns: Set<ExtraColumn> = []
    /// What suits the programs that read the format. Most train a recogniser, which should write nothing for silence.
    package var suggestedTags = TagHandling.empty
    package var forms = FormSupport.subject
    /// Whether it needs more fields than a project of one kind has.
    package var needsForm = false
    /// Whether it writes a ranking as a comparison for each pair.
    var splitsRankings = false
    /// Whether its caveats depend on the pauses in recordings.
    var checksPauses = false

    /// The same for a variant that takes its rows from the fields, whatever the project asks.
    var holdingForms: FormatInfo {
        var info = self
        info.kinds = Set(TaskKind.allCases)
        return info
    }

    /// Whether the format can hold a project's examples.
    ///
    /// - Parameter present: The media of the examples, if known.
    package func suits(_ kind: TaskKind, media present: Set<MediaKind> = [], isOfForm: Bool = false) -> Bool {
        guard isOfForm || !needsForm else { return false }
        let required = kind.medium.map { present.union([$0]) } ?? present
        return kinds.contains(kind) && required.isSubset(of: media) && (mixesMedia || required.count < 2)
    }
}
