package import DatasetReader
internal import MapReduce

/// The rows of an undivided dataset that must share a split, because the checks for copies of texts would find them.
///
/// Each check states its own ties, by the rule that it measures with. A set lists rows by their index.
package struct TiedRows {
    /// The sets that `leakage.near_overlap` would find.
    package let nearDuplicates: [[Int]]
    /// The other sets that can fail a check: equal inputs, shared prompts and long shared spans.
    package let failing: [[Int]]
    /// The sets that can only cause a warning, such as rows with the same reply.
    package let warning: [[Int]]
    private let dataset: Dataset

    /// Returns nil if the rows have no text to compare.
    ///
    /// - Precondition: The dataset has one split.
    package init?(_ dataset: Dataset) {
        var roles = dataset.roles
        guard dataset.comparisonNote == nil, roles.text != nil, roles.schema.hasInputText || !roles.schema.hasParts
        else { return nil }
        roles.id = nil
        roles.groups = []
        self.dataset = Dataset(splits: dataset.splits, roles: roles)
        let data = MeasuredData(self.dataset, settings: MeasureSettings())
        let parts = PartOverlap().ties(in: data)
        nearDuplicates = NearOverlap().ties(in: data)
        failing = ExactOverlap().ties(in: data) + parts.failing + NGramOverlap().ties(in: data)
        warning = parts.warning + EditedCopies().ties(within: data)
    }

    /// Returns the further sets that the checks find between these splits. Checks that compare a split with training
    /// cannot tell those before the dataset is divided.
    package func leaks(between splits: [(name: String, rows: [Int])]) -> [[Int]] {
        guard splits.count > 1 else { return [] }
        let divided = Dataset(
            splits: splits.map { dataset.splits[0].taking($0.rows, name: $0.name) }, roles: dataset.roles)
        let data = PartitionedData(PartitionedDataset(divided), settings: MeasureSettings())
        var ties = (try? EditedCopies().ties(in: data)) ?? []
        if case .measured(let passages) = NGramOverlap().outcomeOrError(on: data) { ties += passages.ties }
        return ties.map { tie in tie.map { splits[$0.table].rows[$0.ordinal] }.sorted() }
    }

    /// Returns a pair for each row whose class an earlier row has, and the first row of each class.
    ///
    /// - Parameter classes: The class of each row, or -1 for none.
    static func pairs(sharing classes: [Int32], count: Int) -> (pairs: [[Int]], firstRows: [Int]) {
        var firstRows = [Int](repeating: -1, count: count)
        var pairs: [[Int]] = []
        for (row, code) in classes.enumerated() where code >= 0 {
            let first = firstRows[Int(code)]
            if first < 0 { firstRows[Int(code)] = row } else { pairs.append([first, row]) }
        }
        return (pairs, firstRows)
    }
}
