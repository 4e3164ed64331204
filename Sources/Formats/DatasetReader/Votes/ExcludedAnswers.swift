package import QuorumCore
package import TableIO

/// Recognises the rows that a platform has flagged as invalid answers.
package struct ExcludedAnswers {
    private static let known = [
        ("assignment_status", ["rejected", "skipped", "expired"], Message("rejected or not finished")),
        ("tainted", ["true", "1"], Message("from workers that the platform does not trust")),
        ("was_cancelled", ["true", "1"], Message("skipped")),
    ]

    private let flags: [(column: Column, values: Set<String>, reason: Message)]
    /// The column in which Mechanical Turk's requesters write why they reject an assignment.
    private let rejections: Column?

    package init(_ table: Table) {
        rejections = table.has("HITId") ? table["Reject"] : nil
        let names = table.columns.map { $0.name.utf8.count < 100 ? ColumnName.snakeCased($0.name) : "" }
        flags = Self.known.compactMap { name, values, reason in
            names.firstIndex(of: name).map { (table.columns[$0], Set(values), reason) }
        }
    }

    /// Why a row's answer does not count, or nil if it does.
    package func reason(_ row: Int) -> Message? {
        if rejections?.text(row)?.allSatisfy(\.isWhitespace) == false { return "rejected" }
        return flags.first { flag in flag.column.text(row).map { flag.values.contains($0.lowercased()) } ?? false }?
            .reason
    }
}
