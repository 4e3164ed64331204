internal import Foundation
internal import QuorumCore

/// The normalisation of `AnswerKey` for any text. This is the only code in the module that needs Foundation.
enum WordScalars {
    /// Soft hyphen, zero-width space, word joiner, byte order mark.
    static let invisible: Set<Unicode.Scalar> = ["\u{AD}", "\u{200B}", "\u{2060}", "\u{FEFF}"]

    /// - Parameter stripsPunctuation: Whether to remove punctuation.
    static func normalised(_ text: String, _ normalisation: TextNormalisation, stripsPunctuation: Bool) -> String {
        let scalars = visible(text, normalisation)
        var view = String.UnicodeScalarView()
        view.append(contentsOf: stripsPunctuation ? withoutPunctuation(scalars) : scalars)
        return String(view)
    }

    /// Applies Unicode normalisation, homoglyph folding and case folding, and removes invisible characters.
    static func visible(_ text: String, _ normalisation: TextNormalisation) -> [Unicode.Scalar] {
        let composed =
            normalisation.contains(.foldsCompatibility)
            ? text.precomposedStringWithCompatibilityMapping : text.precomposedStringWithCanonicalMapping
        var scalars = Array(composed.unicodeScalars)
        if normalisation.contains(.foldsHomoglyphs) { scalars = Homoglyphs.folded(scalars) }
        if normalisation.contains(.ignoresCase) {
            scalars = scalars.flatMap { Array($0.properties.lowercaseMapping.unicodeScalars) }
        }
        return scalars.filter { !invisible.contains($0) }
    }

    static func withoutPunctuation(_ scalars: [Unicode.Scalar]) -> [Unicode.Scalar] {
        var kept: [Unicode.Scalar] = []
        kept.reserveCapacity(scalars.count)
        for (index, scalar) in scalars.enumerated() {
            let before = index > 0 ? scalars[index - 1] : nil
            let after = index + 1 < scalars.count ? scalars[index + 1] : nil
            let (earlier, later) = (scalars[..<index].reversed(), scalars[(index + 1)...])
            switch scalar {
            case _ where NumberMarks.isSign(scalar, before: earlier, after: later): kept.append("-")
            case "'", "\u{2019}", "\u{02BC}":
                if let before, let after, before.properties.isAlphabetic, after.properties.isAlphabetic {
                    kept.append("'")
                }
            case ".", ",", "/", ":":
                if NumberMarks.isSeparator(scalar, before: earlier, after: later) { kept.append(scalar) }
            case "[", "]", "%", "\u{2030}", "&", "@", "#", "\u{A7}": kept.append(scalar)
            default:
                switch scalar.properties.generalCategory {
                case .dashPunctuation: kept.append(" ")
                case .connectorPunctuation, .openPunctuation, .closePunctuation, .initialPunctuation,
                    .finalPunctuation, .otherPunctuation, .modifierSymbol:
                    break
                default: kept.append(scalar)
                }
            }
        }
        return kept
    }
}
