internal import Consensus
internal import QuorumCore

extension QuestionSettings {
    /// What its column holds, in Markdown.
    var meaning: String {
        let labels = Markdown.codeList(labels)
        return switch question.valueType {
        case .text: kind == .transcription ? "the transcript as written" : "the text that was agreed on"
        case .choice: kind.hasTextPair ? "the preferred text: `a`, `b` or `tie`" : "the label, one of \(labels)"
        case .list(.choice): "the labels, zero or more of \(labels)"
        case .integer: "the rating" + (scale.map { ", from \($0.lowest) to \($0.highest)" } ?? "")
        case _ where kind == .span: "character ranges `[start, end)` of the text, each labeled with one of \(labels)"
        default: "the answer"
        }
    }

    /// Whether people answer it without seeing each other's answers, so that their agreement means something.
    var isIndependent: Bool { isVoted && matching.match != .verify }
}
