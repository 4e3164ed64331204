internal import QuorumCore
internal import ServiceRecords

/// The columns of an export. A format writes them all, or picks those it needs.
struct ExportSchema: Sendable {
    /// What the exported examples consist of.
    struct Content: Sendable, Hashable {
        var hasAudio = false
        var hasPassages = false
        /// Whether any example was imported with additional columns.
        var hasMetadata = false
        /// The sample rate that all recordings share, if any.
        var sampleRate: Int?
        /// Whether any recording has a speaker of its own, and whether any is one channel of its source.
        var hasSpeakers = false
        var hasChannels = false
        /// Whether the files in a form's fields are exported.
        var hasFieldFiles = false
        /// The members that turns of chats have besides `role` and `content`.
        var turnMembers: Set<String> = []
        var hasModelLabels = false
    }

    let content: Content
    /// Every column, for formats that can store binary data.
    let columns: [ExportColumn]
    /// The columns of a JSON row: no recording and no features, but `sample_rate`, and byte offsets as integers.
    let jsonColumns: [ExportColumn]
    /// The columns that `ExportOptions.columns` adds.
    let extras: [ExportColumn]
    let featureColumn: ExportColumn?
    /// What people wrote beside their answers to a form, for the formats that hold one of its questions.
    let comments: [ExportColumn]
    /// The names of the extra columns and of a form's own, whose cells may be null.
    let nullable: Set<String>

    /// - Parameter extras: The result of `ExtraColumns.load`.
    init(
        project: Project, content: Content, features: FeatureOptions? = nil, extras: [ExportColumn] = [],
        view: FormView
    ) {
        let standard = StandardColumns(project: project, content: content)
        let featureColumn = features.map(Self.column)
        let form = FormColumns(view: view, content: content)
        func leading(embedsFiles: Bool) -> [ExportColumn] {
            let fields = form.fields(embedsFiles: embedsFiles)
            if view.question == nil {
                return (fields + form.questions).appending(form.derived + form.shownOrders) + standard.origin
            }
            return (standard.texts + [standard.answer]).appending(fields + form.derived) + standard.origin
        }
        let embedded = leading(embedsFiles: true)
        let voice = standard.voice.filter { column in !(extras + embedded).contains { $0.name == column.name } }
        let source = Array(embedded.appending(standard.labelSource).dropFirst(embedded.count))
        let trailing = standard.agreement + source + voice + standard.metadata
        let table = standard.audio + embedded + standard.bounds + trailing
        let computed = featureColumn.map { [$0] } ?? []
        let extras = Array((table + standard.sampleRate + computed).appending(extras).suffix(extras.count))
        let position = content.hasAudio ? standard.bounds + standard.sampleRate : standard.byteOffsets
        comments = form.comments
        self.content = content
        self.extras = extras
        self.featureColumn = featureColumn
        columns = table + extras + computed
        jsonColumns = leading(embedsFiles: false) + position + trailing + extras
        nullable = Set((view.namesQuestions ? embedded + extras : extras).map(\.name))
    }

    subscript(name: String) -> ExportColumn? {
        columns.first { $0.name == name } ?? jsonColumns.first { $0.name == name }
    }

    static func recordingMeaning(sampleRate: Int?) -> String {
        "the recording, as mono FLAC" + (sampleRate.map { " at \($0) Hz" } ?? "")
    }

    private static func column(of features: FeatureOptions) -> ExportColumn {
        let shape: [Int?] = features.fixedShape?.map { $0 } ?? [nil]
        return ExportColumn(features.columnName, .tensor(dtype: features.dtype, shape: shape), features.meaning) {
            $0.features.map(ColumnValue.tensor) ?? .null
        }
    }
}
