internal import Consensus
internal import QuorumCore

extension QuestionSettings {
    /// What its column holds, in Markdown.
    var meaning: String {
        let labels = Markdown.codeList(labels)
        let among = Markdown.codeList(options)
        return switch question.valueType {
        case _ where choosesOptions: "what was chosen from \(among), by position from 0"
        case _ where kind == .ranking:
            "tiers of tied options, the best first: " + (ordersOptions ? "positions in \(among), from 0" : labels)
        case _ where kind == .segments:
            "stretches in milliseconds of the example's recording, each with "
                + (hasLabels ? "one of \(labels)" : "a speaker whose name holds only within the example")
        case _ where kind == .relations:
            "\(linkNoun) between positions in \(Markdown.code(on ?? "")), from 0"
                + (hasLabels ? ", each labeled with one of \(labels)" : "")
        case .text: kind == .transcription ? "the transcript as written" : "the text that was agreed on"
        case .choice: kind.hasTextPair ? "the preferred text: `a`, `b` or `tie`" : "the label, one of \(labels)"
        case .list(.choice): "the labels, zero or more of \(labels)"
        case .integer: "the rating" + (scale.map { ", from \($0.lowest) to \($0.highest)" } ?? "")
        case _ where kind == .span: "character ranges `[start, end)` of the text, each labeled with one of \(labels)"
        default: "the answer"
        }
    }

    /// What the support of a rating counts, or nil unless ratings match within a tolerance.
    func tolerantSupport(of label: String) -> String? {
        guard matching.match == .median, case let points = matching.tolerance, points > 0 else { return nil }
        return
            "the number of ratings that match \(label), from which they may differ by up to \(points)"
    }

    private var linkNoun: String {
        matching.isTransitive ? "groups, as chains of links" : matching.isSymmetric ? "undirected links" : "links"
    }

    /// Whether answers that agree are rarely equal.
    var agreesByResemblance: Bool { [.frame, .pair, .link, .path].contains(matching.match) }

}
