import Exporter
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The formats, audio features and extra columns that a project's exports can use.
struct ExportOptionsJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ExportOptions"

    struct Format: Codable, Sendable {
        /// The value for `format`.
        let name: String
        /// Its name for people.
        let title: String
        /// What it holds and what reads it.
        let summary: Message
        /// Whether it can hold audio features.
        let storesFeatures: Bool
        /// Whether it can hold extra columns.
        let storesExtraColumns: Bool
        /// The value for `tags` that suits the programs that read it. Only for transcripts of recordings.
        let tags: TagHandling?
        /// Whether it can hold all questions at once. Only for a form.
        let holdsForm: Bool?
        /// The values for `question` that it can hold. Only for a form.
        let questions: [String]?
        /// The values for `styles` that it has.
        let styles: [ExportStyle]
        /// Whether `keep` makes it write the graded chats themselves, or pairs of them.
        let writesChats: Bool
    }

    struct Filter: Codable, Sendable {
        /// The question's name in a condition.
        let question: String
        /// The answers that a condition can name.
        let answers: [String]
    }

    struct Column: Codable, Sendable {
        /// The value for `columns`.
        let name: ExtraColumn
        /// What it holds.
        let summary: Message
    }

    /// The formats that suit the project.
    let formats: [Format]
    /// The audio features that can be precomputed. Empty unless the project's examples are recordings.
    let features: [FeatureKind]
    /// The precisions in which features can be stored.
    let dtypes: [FeatureDType]
    /// The extra columns that suit the project.
    let columns: [Column]
    /// What the conditions of `keep` can be about.
    let filters: [Filter]
    /// The models that have made predictions, newest first.
    let models: [String]
    /// The values for `align`. Empty unless the project has transcripts of recordings.
    let aligners: [String]

    /// Lists the options that suit a project's kind of task and the media of its sources.
    ///
    /// - Parameter firstText: Shows whether the texts of a project of one kind are chats.
    init(_ project: Project, media: Set<MediaKind>, firstText: String?, models: [String], aligners: [String]) {
        self.models = models
        let kind = project.kind
        let (form, isForm) = (project.form, kind == .form)
        let media: Set<MediaKind> = project.medium.map { [$0] } ?? media
        let hasTags = project.questions.contains { $0.kind == .transcription } && !media.contains(.text)
        self.aligners = hasTags ? aligners : []
        filters = form.questions.compactMap { question in
            KeepCondition.choices(of: question).map {
                Filter(question: isForm ? question.name : KeepCondition.bareName, answers: $0)
            }
        }
        formats = ExportFormat.allCases.compactMap { format -> Format? in
            let writesChats = format.writesChats(of: project, firstText: firstText)
            guard writesChats || format.suits(form, media: media) else { return nil }
            let info = format.info
            return Format(
                name: info.name, title: info.title, summary: info.summary, storesFeatures: info.storesFeatures,
                storesExtraColumns: info.storesExtraColumns, tags: hasTags ? info.suggestedTags : nil,
                holdsForm: isForm ? format.holds(form) : nil,
                questions: isForm ? format.questions(of: form).map(\.name) : nil,
                styles: ExportStyle.allCases.filter { $0.formats.contains(format) && ($0 != .chats || writesChats) },
                writesChats: writesChats)
        }
        features = kind.medium == .text || media.contains(.text) ? [] : FeatureKind.allCases
        dtypes = FeatureDType.allCases
        columns = ExtraColumn.allCases.filter { $0.obstacle(kind: kind, hasAudio: media.contains(.audio)) == nil }
            .map { Column(name: $0, summary: $0.summary) }
    }
}
