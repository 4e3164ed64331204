internal import CPattern
internal import QuorumCore
internal import TableIO

/// A regular expression that whole cells must match.
final class TextPattern {
    /// A pattern that needs more steps than this for one cell backtracks without end.
    private static let (maxSteps, maxStepsPerByte) = (1_000_000, 200)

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
        var (found, limit) = (Violations(), WorkLimit())
        cells.texts.withCells { texts in
            for row in 0..<cells.count where !cells.kinds[row].isMissing {
                let text = texts[row].assumingMemoryBound(to: UInt8.self)
                let maxSteps = Self.maxSteps + Self.maxStepsPerByte * text.count
                let result = pattern_matches(pattern, text.baseAddress, Int64(text.count), Int64(maxSteps))
                guard result >= 0, !limit.isExceeded(after: text.count) else {
                    found = .abandoned
                    return
                }
                if result == 0 { found.rows.append(row) }
            }
        }
        return found
    }
}
