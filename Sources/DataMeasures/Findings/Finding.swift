internal import DatasetReader
internal import QuorumCore

/// One thing that a check found. Its check, column, splits and kind identify it in every run.
///
/// Acceptances and baselines refer to findings, so accepting one of them hides no other. A check's verdict and summary,
/// the report's problems and the pages' sentences are all derived from findings.
struct Finding: Codable, Equatable, Sendable {
    /// A larger size is always worse.
    struct Size: Codable, Equatable, Sendable {
        static let rowsUnit = "rows"
        static let valuesUnit = "values"
        /// For a fault that has no degrees.
        static let whole = Size(1, unit: "fault")

        var value: Double
        let unit: String
        /// For a count, the number of rows that were searched. A score has none.
        var total: Int?

        init(_ value: Double, unit: String, total: Int? = nil) {
            self.value = value.isFinite ? max(0, value) : 0
            self.unit = unit
            self.total = total
        }

        init(rows: Int, of total: Int) { self.init(Double(rows), unit: Self.rowsUnit, total: total) }

        var isInRows: Bool { unit == Self.rowsUnit }

        /// The value without its unit.
        var figure: String { Wording.decimal(value, value == value.rounded() ? 0 : 3) }

        var phrase: Message {
            isInRows ? "\(count: Int(value)) row\(plural: Int(value))" : "\(unit) \(figure, as: .figure)"
        }
    }

    /// What a finding may be about that differs between any two deliveries.
    enum Topic: Codable, Sendable {
        /// Rows that are merely extreme.
        case outliers
        case distribution
    }

    /// `pass` if it is too small for an alarm. A baseline keeps it all the same, to see how much it grows.
    var verdict: Verdict
    /// Several columns are separated by commas.
    var column: String?
    /// Their order does not matter to the identity.
    var splits: [String] = []
    /// Tells apart the faults that a check finds in one column.
    var kind: String?
    var size: Size
    /// What was found, as a clause without a final period. It names the subject and the size, and needs no context.
    @Stored var statement: Message
    /// The remedy in whole sentences, if the finding allows a more specific one than its check's advice.
    @Stored var advice: Message?
    /// A further clause, which a problem keeps even when it merges the statements of several checks.
    @Stored var detail: Message?
    /// A test statistic, such as `PSI 0.412`. The check's summary has it, and the problem does not.
    var statistic: String?
    /// Nil for the tier of the finding's check.
    var tier: Tier?
    /// Whether the finding is a defect only because the user has named its check.
    var isPromoted = false
    /// The rows that show the subject. Without any, a problem quotes the examples of the check.
    var examples: [ReportValue] = []
    /// The finding's own figures for the JSON report. A baseline does not keep them.
    var values: [ReportValue.Member] = []
    /// Whether only an acceptance that names the kind applies, because the fault is unlike the check's others.
    var requiresKind = false
    /// Whether the size counts only if no finding with the same identity has one.
    var isFallback = false
    var topic: Topic?
    /// For a change since a baseline, how the changed figure has moved over its versions.
    var chart: CourseChart?
    var standing: Acceptance.Standing?

    var isAccepted: Bool { if case .accepted = standing { true } else { false } }

    /// Whether it counts for the verdict and the gate.
    var isOpen: Bool { verdict > .pass && !isAccepted }

    var isDefect: Bool { tier != .observation }

    /// The labels, values, characters or files that the statement names.
    var subjects: [String] { statement.arguments(.subject).distinct }

    /// Returns the finding with these optional parts.
    func with(
        statistic: String? = nil, tier: Tier? = nil, topic: Topic? = nil, examples: [ReportValue]? = nil,
        values: KeyValuePairs<String, ReportValue>? = nil
    ) -> Finding {
        var finding = self
        finding.statistic = statistic ?? self.statistic
        finding.tier = tier ?? self.tier
        finding.topic = topic ?? self.topic
        finding.examples = examples ?? self.examples
        finding.values = values.map { .init($0) } ?? self.values
        return finding
    }

    func isAbout(_ name: String) -> Bool {
        column == name || column?.split(separator: ", ").contains(name[...]) == true
    }

    func isSame(as other: Finding) -> Bool { identity == other.identity }

    /// What tells it from the other findings of its check, such as `'price' in train and test`.
    var label: String {
        let names = [column.map { "'\($0)'" }, kind.map { column == nil ? $0 : "(\($0))" }].compactMap(\.self)
        let place = splits.isEmpty ? [] : ["in " + splits.joined(separator: " and ")]
        return (names + place).joined(separator: " ")
    }

    fileprivate struct Identity: Hashable {
        let column: String?
        let splits: Set<String>
        let kind: String?
    }

    fileprivate var identity: Identity { Identity(column: column, splits: Set(splits), kind: kind) }
}

extension [Finding] {
    /// The findings as a report lists them: one for each identity, the worst first.
    var merged: [Finding] {
        var merged = [Finding]()
        var indices = [Finding.Identity: Int]()
        for finding in self where finding.size.value > 0 || finding.verdict > .pass {
            guard let index = indices[finding.identity] else {
                indices[finding.identity] = merged.count
                merged.append(finding)
                continue
            }
            func rank(_ finding: Finding) -> (Int, Double) {
                (finding.isFallback || finding.size.value == 0 ? 0 : 1, finding.size.value)
            }
            let worst = Swift.max(finding.verdict, merged[index].verdict)
            // A defect stays one, whichever of its findings gives the size.
            let defect = [merged[index], finding].first { $0.verdict > .pass && $0.isDefect }
            if rank(finding) > rank(merged[index]) { merged[index] = finding }
            merged[index].verdict = worst
            if let defect { merged[index].tier = defect.tier }
        }
        return merged.enumerated().sorted { ($1.element.verdict, $0.offset) < ($0.element.verdict, $1.offset) }
            .map(\.element)
    }
}

extension Verdict {
    init(fails: Bool = false, warns: Bool) { self = fails ? .fail : warns ? .warn : .pass }
}

/// Splits are indices into `DatasetOutline.tables`.
extension MeasurementContext {
    var rowsOfAllSplits: Int { outline.splits.reduce(0) { $0 + $1.rowCount } }

    /// A finding about rows of the first of the splits or, without any, of all.
    func finding(
        _ verdict: Verdict, rows: Int, in splits: [Int] = [], column: String? = nil, kind: String? = nil,
        statement: Message, advice: Message? = nil
    ) -> Finding {
        let total = splits.first.map { outline.tables[$0].rowCount } ?? rowsOfAllSplits
        return finding(
            verdict, Finding.Size(rows: rows, of: total), in: splits, column: column, kind: kind, statement: statement,
            advice: advice)
    }

    func finding(
        _ verdict: Verdict, _ size: Finding.Size, in splits: [Int] = [], column: String? = nil, kind: String? = nil,
        statement: Message, advice: Message? = nil
    ) -> Finding {
        Finding(
            verdict: verdict, column: column, splits: splits.map { outline.tables[$0].name }, kind: kind, size: size,
            statement: statement, advice: advice)
    }

    /// A finding about the rows of one split that match rows of another. Both directions are one finding, whose size
    /// is counted on the side that would lose the rows.
    func finding(
        _ verdict: Verdict, rows: Int, from: Int, other: Int, column: String? = nil, statement: Message,
        advice: Message? = nil
    ) -> Finding {
        var finding = finding(
            verdict, rows: rows, in: [from, other], column: column, statement: statement, advice: advice)
        finding.isFallback = other < outline.splits.count && keepsSharedRows(from, over: other)
        return finding
    }
}
