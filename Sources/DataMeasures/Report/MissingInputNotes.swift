internal import DatasetReader

/// Summarises what the skipped checks would need in order to run.
struct MissingInputNotes {
    /// Inputs that most datasets have. Each gets its own sentence, while all other inputs share one.
    private static let essential: [[MissingInput]] = [[.splits, .splitsOrReference], [.label]]

    /// Sentences without a final period. The essential input that blocks the most checks comes first.
    let sentences: [String]
    /// The sentences about checks that few datasets need.
    let rare: [String]

    /// - Parameters:
    ///   - skipped: The checks that could not run.
    ///   - suggestsOptions: Whether the user can specify the dataset's columns on the command line.
    init(_ skipped: [CheckResult], suggestsOptions: Bool) {
        var remaining = skipped
        /// Removes the checks that lack one of the inputs and returns their number.
        func take(_ inputs: [MissingInput]) -> Int {
            let count = remaining.count
            remaining.removeAll { check in check.missingInput.map(inputs.contains) == true }
            return count - remaining.count
        }
        func checks(_ count: Int) -> String { "\(Wording.count(count, "check")) \(count == 1 ? "needs" : "need")" }
        func option(_ input: MissingInput) -> String? { suggestsOptions ? input.option : nil }

        let missing = Self.essential.map { (input: $0[0], count: take($0)) }.filter { $0.count > 0 }
        sentences = missing.sorted { $0.count > $1.count }.map { input, count in
            "\(checks(count)) \(input.name)" + (option(input).map { ": " + $0 } ?? "")
        }
        let others = MissingInput.allCases.map { (input: $0, count: take([$0])) }.filter { $0.count > 0 }
        var rare: [String] = []
        if !others.isEmpty {
            let list = others.map { input, _ in input.name + (option(input).map { " (\($0))" } ?? "") }
            let count = others.reduce(0) { $0 + $1.count }
            rare.append("\(checks(count)) inputs that this dataset lacks: \(list.joined(separator: ", "))")
        }
        if !remaining.isEmpty {
            let reasons = remaining.map { "\($0.id) (\($0.summary))" }.joined(separator: ", ")
            rare.append("\(Wording.count(remaining.count, "check")) could not run for other reasons: \(reasons)")
        }
        self.rare = rare
    }
}
