internal import CPattern
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// A regular expression that whole cells must match.
final class TextPattern {
    /// A pattern that needs more steps than this for one cell backtracks without end.
    private static let maxSteps = 1_000_000
    private static let maxStepsPerByte = 200

    private let pattern: OpaquePointer

    init(_ text: String) throws(RuleError) {
        var name: UnsafePointer<CChar>?
        guard let pattern = pattern_open(text, Int64(text.utf8.count), &name) else {
            let words = String(cString: name!).lowercased().split(separator: "_").drop { ["u", "regex"].contains($0) }
            throw RuleError(
                problem: "this is not a regular expression (\(words.joined(separator: " "))); correct it, and put it "
                    + "in single quotes if it has a backslash")
        }
        self.pattern = pattern
    }

    deinit { pattern_close(pattern) }

    func violations(in cells: Cells) -> Violations {
        let validity = cells.typed.count(of: .null, .marker, .placeholder) == 0 ? [] : cells.kinds.map { !$0.isMissing }
        let values = ValueCodes([Column(name: "", storage: .utf8(cells.texts), validity: validity)])
        var limit = WorkLimit()
        var isAbandoned = false
        var matches: [Bool] = []
        values.forEachValue { _, value in
            guard !isAbandoned else { return }
            let text = value.assumingMemoryBound(to: UInt8.self)
            let maxSteps = Self.maxSteps + Self.maxStepsPerByte * text.count
            let result = pattern_matches(pattern, text.baseAddress, Int64(text.count), Int64(maxSteps))
            isAbandoned = result < 0 || limit.isExceeded(after: text.count)
            matches.append(result > 0)
        }
        guard !isAbandoned else { return .abandoned }
        let codes = values.codes[0]
        return Violations(rows: codes.indices.filter { codes[$0] >= 0 && !matches[Int(codes[$0])] })
    }
}
