internal import DatasetReader
internal import QuorumCore

/// The part of the data that a search did not look at. A report's headline names every gap.
struct SearchGap: Codable, Equatable, Sendable {
    enum Cause: String, Codable, CaseIterable {
        /// A `SearchLimit`.
        case size
        /// The search needs all rows in one process, or more rows than the plan of a distributed job can hold.
        case distributedJob = "distributed_job"
        /// There is no decoder for the images or recordings, or their files cannot be opened.
        case notDecoded = "not_decoded"
        /// Only the texts of a reference are searched for.
        case reference
        /// A split has no groups or times, or writes its times in another form than the training split.
        case noComparableValues = "no_comparable_values"
    }

    /// What was not looked for, as a plural noun in lower case, such as "wrong labels".
    let subject: String
    var cause = Cause.size
    /// The number of rows that were not searched, and the number of all rows. Nil if the search did not run.
    var rows: Rows?

    struct Rows: Codable, Equatable {
        let count: Int
        let total: Int
    }

    /// Such as `paraphrases in 900,000 of 1,000,000 rows`.
    var phrase: String {
        subject + (rows.map { " in \(Wording.count($0.count)) of \(Wording.count($0.total, "row"))" } ?? "")
    }

    var value: ReportValue {
        [
            "subject": .text(subject), "cause": .text(cause.rawValue), "rows": ReportValue(rows?.count),
            "of_rows": ReportValue(rows?.total),
        ]
    }
}

extension [SearchGap] {
    /// Returns a sentence for each cause, which says what was not searched.
    ///
    /// - Parameter suggestsOption: Whether the reader can run the search again with `--thorough`.
    func sentences(suggestsOption: Bool = true) -> [String] {
        SearchGap.Cause.allCases.compactMap { cause in
            var seen: Set<String> = []
            let phrases = filter { $0.cause == cause }.map(\.phrase).filter { seen.insert($0).inserted }
            guard !phrases.isEmpty else { return nil }
            let list = phrases.joined(separator: "; ")
            return switch cause {
            case .size:
                "Not searched, to save time: \(list)."
                    + (suggestsOption ? " Add \(option: .thorough) to search everything." : "")
            case .distributedJob: "Not searched in a distributed job: \(list)."
            case .notDecoded: "Not searched, because files could not be decoded here: \(list)."
            case .reference: "Not searched: \(list). To search them, pass the reference as the test split."
            case .noComparableValues: "Not searched, because a split has no values that can be compared: \(list)."
            }
        }
    }
}

extension CheckResult {
    /// Sentences on what the check has not searched, for a command without `--thorough`. Nil if it has no gap.
    package var omissions: String? {
        gaps.isEmpty ? nil : gaps.sentences(suggestsOption: false).joined(separator: " ")
    }
}

extension Report {
    /// Whether a search for copies across splits has left rows out, so that a leak may be larger than was found.
    var hasGapInLeakSearch: Bool { checks.contains { $0.traits.contains(.findsCopies) && !$0.gaps.isEmpty } }

    var sentencesOnGaps: [String] { checks.flatMap(\.gaps).sentences() }
}
