internal import Foundation
internal import QuorumCore

/// Normalises column names for comparison.
package enum ColumnName {
    /// Folds case, surrounding whitespace and Unicode normalisation form.
    package static func folded(_ name: String) -> String {
        name.trimmingCharacters(in: .whitespacesAndNewlines).precomposedStringWithCanonicalMapping.lowercased()
    }

    /// Converts to snake case: `WorkerId`, `worker id` and `worker-id` all become `worker_id`.
    package static func snakeCased(_ name: String) -> String {
        let parts = name.utf8.split(separator: UInt8(ascii: "_"), omittingEmptySubsequences: false)
        if parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy { (0x61...0x7A).contains($0) || $0.isASCIIDigit } }) {
            return name
        }
        let scalars = Array(name.precomposedStringWithCanonicalMapping.unicodeScalars)
        var words = ""
        for (index, scalar) in scalars.enumerated() {
            guard scalar.properties.isAlphabetic || scalar.properties.numericType != nil else {
                if !words.isEmpty, words.last != "_" { words += "_" }
                continue
            }
            if isWordStart(scalars, index), !words.isEmpty, words.last != "_" { words += "_" }
            words += scalar.properties.lowercaseMapping
        }
        return words.last == "_" ? String(words.dropLast()) : words
    }

    /// Whether an uppercase letter starts a word: it follows a lowercase letter, or ends an acronym as in `HITId`.
    private static func isWordStart(_ scalars: [Unicode.Scalar], _ index: Int) -> Bool {
        guard index > 0, scalars[index].properties.isUppercase else { return false }
        if scalars[index - 1].properties.isLowercase { return true }
        return scalars[index - 1].properties.isUppercase && index + 1 < scalars.count
            && scalars[index + 1].properties.isLowercase
    }
}
