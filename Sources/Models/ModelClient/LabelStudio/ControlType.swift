import LabelStudioXML
import QuorumCore

/// The controls whose results can answer a kind of question.
struct ControlType {
    private static let byKind: [TaskKind: ControlType] = [
        .transcription: .init(tags: ["TextArea"], name: "transcription", attributes: #" maxSubmissions="1""#),
        .classification: .init(tags: ["Choices", "Taxonomy"], attributes: #" choice="single""#),
        .multilabel: .init(tags: ["Choices", "Taxonomy"], attributes: #" choice="multiple""#),
        .rating: .init(tags: ["Rating", "Number", "Choices"], name: "rating"),
        .span: .init(tags: ["Labels"], name: "label"),
        .segments: .init(tags: ["Labels"], name: "labels"),
        .pairwise: .init(tags: ["Pairwise"], name: "pw"),
        .text: .init(tags: ["TextArea"], attributes: #" maxSubmissions="1""#),
        .relations: .init(tags: ["Relations"]),
    ]

    /// A derived configuration has the first.
    let tags: [String]
    /// Its name in Label Studio's templates, unless that depends on the medium.
    var name: String?
    var attributes = ""

    static func of(_ kind: TaskKind) -> ControlType? { byKind[kind] }
}
