package import Consensus
internal import Crypto
package import QuorumCore
package import ServiceRecords

/// One imported row: an item's content, predictions, answers and gold answer, in any combination.
package struct ImportedItem: Sendable {
    /// The zero-based row index in the file.
    package let row: Int
    package let reference: ItemReference
    /// The task number that the row gives. If it also gives a task ID, both must name the same task.
    package var statedNumber: Int?
    /// Whether a file's task ID is all that identifies the task, so that a number in its place would go unnoticed.
    package var hasOnlyTaskID = false
    /// nil if the row refers to an existing item.
    package let content: ImportedContent?
    package var predictions: [NewPrediction]
    package var annotations: [ImportedAnnotation]
    /// The correct answer, which makes this a gold task.
    package var gold: String?
    /// The times of each of its transcripts, in seconds of the recording.
    package var timings: [[TimedText]] = []

    package init(
        row: Int, reference: ItemReference, content: ImportedContent?, predictions: [NewPrediction] = [],
        annotations: [ImportedAnnotation] = [], gold: String? = nil
    ) {
        self.row = row
        self.reference = reference
        self.content = content
        self.predictions = predictions
        self.annotations = annotations
        self.gold = gold
    }

    /// About how many microseconds it takes to store. Answers cost most, because they are voted on.
    ///
    /// It divides a file into transactions, which decide the IDs of answers. A change alters the digest of a version that
    /// is rebuilt from the same files.
    package var work: Int {
        20 + storedBytes / 100 + predictions.reduce(0) { $0 + 30 + $1.label.utf8.count / 10 }
            + annotations.reduce(0) { $0 + 150 + $1.answer.utf8.count } + 100 * timings.count
    }

    /// About how much memory it takes.
    package var estimatedBytes: Int {
        1200 + storedBytes + predictions.reduce(0) { $0 + 200 + $1.label.utf8.count }
            + annotations.reduce(0) { $0 + 200 + $1.answer.utf8.count } + 10_000 * timings.count
    }

    private var storedBytes: Int { (content?.bytes ?? 0) + (content?.metadata?.utf8.count ?? 0) }
}

/// How an imported row identifies its item.
package enum ItemReference: Sendable, Hashable, CustomStringConvertible {
    /// By an external ID that is unique in the project.
    case item(String)
    /// By task ID.
    case task(TaskID)
    /// By the number that the pages show.
    case taskNumber(Int)

    /// How an ID starts that was derived from the item's content.
    package static let derivedPrefix = "sha256-"

    package var description: String {
        switch self {
        case .item(let name): "item \"\(name)\""
        case .task(let id): "task \(id)"
        case .taskNumber(let number): "task #\(number)"
        }
    }
}

/// The content to label. It is a class because every step of an import copies its rows.
package final class ImportedContent: Sendable {
    package let text: String
    package let pair: TextPair?
    /// Items with the same group always go into the same split.
    package let group: String
    /// The row's other fields, as a JSON object.
    package let metadata: String?
    /// The form whose fields it fills.
    let form: Form?
    /// The files that its fields show.
    package let files: [NewFieldFile]
    /// What tells it from other items, besides `pair`: its text, or all its fields.
    package let identity: String
    /// What the user should know about how it was read. They are not stored.
    package let notes: [Message]
    /// The IDs that it would have got for lack of its own, before the project's fields changed.
    package let formerIDs: [String]

    package init(
        text: String, pair: TextPair? = nil, group: String, metadata: String? = nil, form: Form? = nil,
        files: [NewFieldFile] = [], notes: [Message] = [], formerIDs: [String] = []
    ) {
        self.formerIDs = formerIDs
        self.form = form
        self.files = files
        self.notes = notes
        identity = form?.identity(text: text, metadata: metadata) ?? text
        self.text = text
        self.pair = pair
        self.group = group
        self.metadata = metadata
    }

    /// The total UTF-8 length of its texts.
    var bytes: Int { text.utf8.count + (pair.map { $0.a.utf8.count + $0.b.utf8.count } ?? 0) }
}

/// A model's prediction that is not stored yet.
package struct NewPrediction: Sendable, Hashable {
    package let model: String
    package let label: String
    /// The model's confidence in the label, in 0...1.
    package let score: Double?
    /// nil if the model gave no score.
    package let uncertainty: PredictionUncertainty?
    /// The confidence in each word of a transcript, if the model gave any.
    package let words: [WordConfidence]
    package let reason: PredictionReason?

    package init(
        model: String, label: String, score: Double?, uncertainty: PredictionUncertainty?, words: [WordConfidence] = [],
        reason: PredictionReason? = nil
    ) {
        self.model = model
        self.label = label
        self.score = score
        self.uncertainty = uncertainty
        self.words = words
        self.reason = reason
    }
}

/// An answer imported from another tool.
package struct ImportedAnnotation: Sendable, Hashable {
    package let annotator: String
    package let answer: String
    /// nil if unknown.
    package let at: Timestamp?

    package init(annotator: String, answer: String, at: Timestamp? = nil) {
        self.annotator = annotator
        self.answer = answer
        self.at = at
    }
}

/// An imported file. It becomes a source when its first new item is added.
package struct ImportFile: Sendable {
    package let name: String
    package let sha256: String
    package let bytes: Int64
    package let details: SourceDetails
    let header: [HeaderColumn]

    package init(
        name: String, sha256: String, bytes: Int64, details: SourceDetails = SourceDetails(),
        header: [HeaderColumn] = []
    ) {
        self.header = header
        self.name = name
        self.sha256 = sha256
        self.bytes = bytes
        self.details = details
    }

    /// The digest that stands for a corpus, whose recordings would take long to hash.
    package static func digest(ofMembers members: [(name: String, bytes: Int64)]) -> String {
        SHA256.hash(data: Array(members.map { "\($0.name) \($0.bytes)\n" }.joined().utf8)).hexadecimal
    }
}

extension AnswerContext {
    /// - Parameter content: nil if the row only refers to its task.
    package init(of content: ImportedContent?, purpose: Purpose) {
        self.init(text: content?.text, metadata: content?.metadata, pair: content?.pair, purpose: purpose)
    }
}
