internal import MapReduce
internal import QuorumCore

extension Finding {
    /// The number of examples that a finding about copies or leaks keeps.
    static let maxQuotedRows = 2
}

extension [Finding] {
    /// Gives each alarm its first examples, and returns all examples of the first finding, which are the check's.
    ///
    /// Looking up examples takes a pass over the data, so an alarm gets none if a report would list another finding
    /// with the same identity in its place.
    ///
    /// - Parameter examples: Looks up the examples of the finding at an index.
    mutating func quoteRows(_ examples: (Int) throws -> [ReportValue]) throws -> [ReportValue] {
        func rank(_ index: Int) -> (Int, Double, Int) {
            let size = self[index].size.value
            return (self[index].isFallback || size == 0 ? 0 : 1, size, -index)
        }
        let found = try indices.mapTogether { index -> [ReportValue] in
            let same = indices.filter { self[$0].isSame(as: self[index]) }
            let isListed = same.allSatisfy { rank($0) <= rank(index) } && same.contains { self[$0].verdict > .pass }
            return index == 0 || isListed ? try examples(index) : []
        }
        for index in indices { self[index].examples = .init(found[index].prefix(Finding.maxQuotedRows)) }
        return found.first ?? []
    }
}

extension Message {
    /// Returns the statement with the first of the values as an example, if there is one.
    func naming(firstOf values: [FrequentValue]) -> Message {
        values.first.map { Message("\(self), such as '\(subject: $0.value)'") } ?? self
    }
}
