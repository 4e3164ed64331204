public import DatasetReader
internal import Foundation

/// The differences between a report and an earlier report on the same dataset or another version of it.
public struct ReportComparison: Equatable, Sendable {
    public struct Check: Equatable, Sendable {
        public let id: String
        /// The earlier verdict, or `nil` if the check was not run.
        public let before: Verdict?
        public let after: Verdict?
        public let summaryBefore: String
        public let summaryAfter: String

        var isWorse: Bool { (after ?? .skipped) > max(.pass, before ?? .skipped) }
    }

    /// A number in a check's values, identified by its key path.
    public struct Figure: Equatable, Sendable {
        public let check: String
        public let path: String
        public let before: Double
        public let after: Double
    }

    /// The path of the earlier report.
    public let path: String
    /// Checks whose verdict changed.
    public let checks: [Check]
    /// Numbers that changed, the largest relative changes first.
    public let figures: [Figure]
    /// The earlier results, keyed by check id.
    private let earlier: [String: EarlierResult]

    private struct EarlierResult: Equatable {
        let verdict: Verdict
        /// Describes the count that grew the most, or is `nil` if none grew.
        let growth: String?
    }

    private static let maxFigures = 200
    /// The relative difference up to which two numbers count as equal.
    private static let relativeTolerance = 1e-9

    /// - Parameter path: The path of an earlier JSON report.
    public init(_ report: Report, with path: String) throws(DatasetError) {
        self.path = path
        let object = (try? JSONSerialization.jsonObject(with: Data(try TextFile.text(path).utf8))) as? [String: Any]
        guard let object, object["schema"] as? String == Report.schema, let old = object["checks"] as? [[String: Any]]
        else {
            throw DatasetError(
                "not_a_report", path, "this is not a report; use a file written by quorum measure --json")
        }
        var oldByID: [String: [String: Any]] = [:]
        for check in old { oldByID[check["id"] as? String ?? ""] = check }
        func verdict(_ check: [String: Any]?) -> Verdict? { (check?["verdict"] as? String).flatMap(Verdict.init) }
        var checks = report.checks.map { check in
            Check(
                id: check.id, before: verdict(oldByID[check.id]), after: check.verdict,
                summaryBefore: oldByID[check.id]?["summary"] as? String ?? "", summaryAfter: check.summary)
        }
        let currentIDs = Set(report.checks.map(\.id))
        checks += old.compactMap { check in
            guard let id = check["id"] as? String, !currentIDs.contains(id) else { return nil }
            return Check(
                id: id, before: verdict(check), after: nil, summaryBefore: check["summary"] as? String ?? "",
                summaryAfter: "")
        }
        self.checks = checks.filter { $0.before != $0.after }
        var figures: [Figure] = []
        var earlier: [String: EarlierResult] = [:]
        for check in report.checks {
            let values = Self.value(oldByID[check.id]?["values"] ?? NSNull())
            if let before = verdict(oldByID[check.id]) {
                earlier[check.id] = EarlierResult(verdict: before, growth: Self.growth(of: check, since: values))
            }
            var before: [String: Double] = [:]
            Self.flatten(values, "") { before[$0] = $1 }
            Self.flatten(check.values, "") { path, after in
                guard let old = before[path], !Self.areEqual(old, after) else { return }
                figures.append(Figure(check: check.id, path: path, before: old, after: after))
            }
        }
        func change(_ figure: Figure) -> Double {
            abs(figure.after - figure.before) / max(abs(figure.before), abs(figure.after))
        }
        self.figures = Array(
            figures.sorted { (change($1), $0.check, $0.path) < (change($0), $1.check, $1.path) }
                .prefix(Self.maxFigures))
        self.earlier = earlier
    }

    /// Whether the check ran for the earlier report.
    func ranBefore(_ check: String) -> Bool { (earlier[check]?.verdict ?? .skipped) > .skipped }

    /// Describes how a check regressed: its verdict got worse, or it still fails and flags more rows. Returns `nil` if
    /// it did not regress.
    func regression(of check: CheckResult) -> String? {
        let before = earlier[check.id]?.verdict
        guard check.verdict <= before ?? .skipped else {
            let change = before.map { "\($0.rawValue) before, \(check.verdict.rawValue) now" } ?? "not run before"
            return "\(check.summary) (\(change))"
        }
        guard check.verdict == .fail, let growth = earlier[check.id]?.growth else { return nil }
        return "\(check.summary) (\(growth))"
    }

    private static func growth(of check: CheckResult, since values: ReportValue) -> String? {
        FindingCounts(check.values).largestGrowth(since: FindingCounts(values)).map { count in
            "\(count.name): \(Wording.decimal(count.before, 0)) before, \(Wording.decimal(count.after, 0)) now"
        }
    }

    private static func areEqual(_ a: Double, _ b: Double) -> Bool {
        abs(a - b) <= relativeTolerance * max(abs(a), abs(b))
    }

    /// Calls `body` with the key path and value of every number. A list element is named by its strings, sorted by key
    /// because JSON parsing does not preserve member order.
    private static func flatten(_ value: ReportValue, _ path: String, _ body: (String, Double) -> Void) {
        func childPath(_ name: String) -> String { path.isEmpty ? name : path + "." + name }
        switch value {
        case .integer(let number): body(path, Double(number))
        case .number(let number): body(path, number)
        case .object(let members): for member in members { flatten(member.value, childPath(member.name), body) }
        case .list(let elements):
            for (index, element) in elements.enumerated() {
                flatten(element, childPath(name(element) ?? "\(index)"), body)
            }
        case .null, .bool, .text: break
        }
    }

    private static func name(_ element: ReportValue) -> String? {
        guard case .object(let members) = element else { return nil }
        let words = members.sorted { $0.name < $1.name }.compactMap { member in
            if case .text(let text) = member.value { text } else { nil }
        }
        return words.isEmpty ? nil : words.joined(separator: "/")
    }

    private static func value(_ json: Any) -> ReportValue {
        switch json {
        case let members as [String: Any]:
            .object(members.sorted { $0.key < $1.key }.map { .init(name: $0.key, value: value($0.value)) })
        case let elements as [Any]: .list(elements.map(value))
        case let text as String: .text(text)
        case let number as NSNumber: .number(number.doubleValue)
        default: .null
        }
    }

    /// One line per changed verdict, regressions first, followed by one line for all checks that were not run again.
    var lines: [String] {
        let ran = checks.filter { $0.after != nil }
        var lines = (ran.filter(\.isWorse) + ran.filter { !$0.isWorse }).map { check in
            "\(check.id): \(check.before?.rawValue ?? "not run") → \(check.after?.rawValue ?? "")  "
                + check.summaryAfter
        }
        let notRun = checks.filter { $0.after == nil }.map(\.id)
        if lines.isEmpty { lines.append("no verdict changed") }
        return notRun.isEmpty ? lines : lines + ["not run again: " + notRun.joined(separator: ", ")]
    }

    /// The comparison as it appears in the JSON report.
    var reported: ReportValue {
        [
            "with": .text(path),
            "checks": .list(
                checks.map {
                    [
                        "id": .text($0.id), "before": ReportValue($0.before?.rawValue),
                        "after": ReportValue($0.after?.rawValue), "summary_before": .text($0.summaryBefore),
                        "summary_after": .text($0.summaryAfter),
                    ]
                }),
            "figures": .list(
                figures.map {
                    [
                        "check": .text($0.check), "figure": .text($0.path), "before": .number($0.before),
                        "after": .number($0.after),
                    ]
                }),
        ]
    }
}
