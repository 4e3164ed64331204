package import DatasetReader
internal import Foundation
internal import QuorumCore

/// A JSON report or a compact baseline that a report is compared with.
struct EarlierReport {
    struct Check {
        let id: String
        let verdict: Verdict
        /// These two are empty in a compact baseline.
        let summary: String
        let values: ReportValue
        /// Nil in reports from before 1.1.0.
        let findings: [(finding: Finding, wasAccepted: Bool)]?
    }

    var checks: [Check]
    var splits: [RecordedSplit]
    let targets: [String]?
    var history: History
    /// Whether the release that wrote the report read a column as text if it had a marker that `needsColumn`.
    var lacksColumnMarkers = false

    /// Stands for a subset that the earlier report lacks.
    static let absent = EarlierReport(checks: [], splits: [], targets: nil, history: History(versions: []))

    subscript(check id: String) -> Check? { checks.first { $0.id == id } }
}

/// The file of an earlier report or baseline, which is about one dataset or about several subsets.
package struct EarlierFile {
    let path: String
    /// The record of each subset. A dataset without subsets has an empty name.
    let subsets: [String: ReportValue]
    /// False for a whole report.
    package let isBaseline: Bool

    package init(contentsOf path: String) throws(DatasetError) {
        self.path = path
        let text = (try? TextFile.text(path)) ?? ""
        let json = try? JSONSerialization.jsonObject(with: Data(text.utf8))
        guard FilePattern.exists(path) else {
            throw DatasetError(
                "not_a_report", path,
                "there is no such baseline; check the path, or write it first with \(option: .writeBaseline)")
        }
        let root = json.map(ReportValue.init(json:))
        guard let root, [Report.schema, Report.baselineSchema].contains(root["schema"]?.stringValue) else {
            throw text.prefix(1024).contains(Report.baselineSchema) ? Self.damaged(path) : Self.notAReport(path)
        }
        isBaseline = root["schema"] == .text(Report.baselineSchema)
        if case .object(let members) = root["subsets"] {
            subsets = Dictionary(members.map { ($0.name, $0.value) }) { first, _ in first }
        } else {
            subsets = [root["subset"]?.stringValue ?? "": root]
        }
    }

    /// The names of the splits, if the file is about a dataset without subsets.
    package var splitNames: Set<String>? {
        (try? subsets[""].map { try EarlierReport($0, path: path) }).map { Set($0.splits.map(\.name)) }
    }

    /// - Throws: If the data has no subsets, but the file is about some.
    func report(ofSubset name: String) throws(DatasetError) -> EarlierReport {
        guard let record = subsets[name] ?? subsets[""] else {
            guard name.isEmpty else { return .absent }
            throw DatasetError(
                "not_a_report", path,
                "it is about subsets, but the data was read as one dataset; read the data as before, or write the baseline again"
            )
        }
        return try EarlierReport(record, path: path)
    }

    /// Whether the file remembers more than one version.
    package var hasHistory: Bool { subsets.values.contains { $0["history"] != nil } }

    fileprivate static func damaged(_ path: String) -> DatasetError {
        DatasetError(
            "not_a_report", path,
            "its description of the data is damaged; restore an earlier copy, which keeps its history, or write the baseline again"
        )
    }

    fileprivate static func notAReport(_ path: String) -> DatasetError {
        DatasetError(
            "not_a_report", path,
            "this is not a report; use a file written by quorum measure --json or --write-baseline")
    }
}

extension EarlierReport {
    fileprivate init(_ root: ReportValue, path: String) throws(DatasetError) {
        guard let listed = root["checks"]?.arrayValue else { throw EarlierFile.notAReport(path) }
        checks = listed.compactMap { check in
            guard let id = check["id"]?.stringValue, let verdict = check["verdict"]?.stringValue.flatMap(Verdict.init)
            else { return nil }
            let findings = check["findings"]?.arrayValue?.compactMap { value in
                Finding(recorded: value, check: id).map { ($0, value["accepted"] == true) }
            }
            return Check(
                id: id, verdict: verdict, summary: check["summary"]?.stringValue ?? "",
                values: check["values"] ?? .null,
                findings: findings)
        }
        targets = root["snapshot"]?["targets"]?.arrayValue?.compactMap(\.stringValue)
        let release = (root["quorum_version"]?.stringValue ?? "").split(separator: ".").compactMap { Int($0) }
        lacksColumnMarkers = release.lexicographicallyPrecedes([1, 3])
        let statistics = checks.first { $0.id == "stats.columns" }?.values
        let splits =
            root["snapshot"]?["splits"]?.arrayValue?.map { RecordedSplit($0) }
            ?? root["inputs"]?.arrayValue?.map { RecordedSplit(input: $0, statistics: statistics) }
        self.splits = splits?.compactMap(\.self) ?? []
        guard self.splits.count == splits?.count ?? 0,
            let history = root["history"].map(History.init) ?? History(of: self.splits, checks: checks)
        else {
            throw EarlierFile.damaged(path)
        }
        self.history = history
    }
}
