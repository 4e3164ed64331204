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

    let checks: [Check]
    let splits: [RecordedSplit]
    let targets: [String]?
    /// Whether the release that wrote the report read a column as text if it had a marker that `needsColumn`.
    let lacksColumnMarkers: Bool

    /// Stands for a subset that the earlier report lacks.
    static let absent = EarlierReport(checks: [], splits: [], targets: nil, lacksColumnMarkers: false)

    subscript(check id: String) -> Check? { checks.first { $0.id == id } }

    /// The earlier version of a split. The name of the only split does not matter.
    func split(_ name: String, among count: Int) -> RecordedSplit? {
        count == 1 && splits.count == 1 ? splits[0] : splits.first { $0.name == name }
    }
}

/// The file of an earlier report or baseline, which is about one dataset or about several subsets.
package struct EarlierFile {
    let path: String
    /// The record of each subset. A dataset without subsets has an empty name.
    let subsets: [String: ReportValue]

    package init(contentsOf path: String) throws(DatasetError) {
        self.path = path
        let json = try? JSONSerialization.jsonObject(with: Data(try TextFile.text(path).utf8))
        guard FilePattern.exists(path) else {
            throw DatasetError(
                "not_a_report", path,
                "there is no such baseline; check the path, or write it first with \(option: .writeBaseline)")
        }
        let root = json.map(ReportValue.init(json:))
        guard let root, [Report.schema, Report.baselineSchema].contains(root["schema"]?.stringValue) else {
            throw Self.notAReport(path)
        }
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
                Finding(recorded: value).map { ($0, value["accepted"] == true) }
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
        guard splits?.contains(where: { $0 == nil }) != true else {
            throw DatasetError("not_a_report", path, "its description of the data is damaged; write the baseline again")
        }
        self.splits = splits?.compactMap(\.self) ?? []
    }
}

extension Report {
    static let baselineSchema = "quorum.baseline/1"

    /// The parts of the report that a comparison needs. They quote no rows or values, so they can be committed.
    package func baseline() -> [UInt8] { subset.isEmpty ? Self.baseline(recorded) : Self.baseline(ofSubsets: [self]) }

    /// One file with the baseline of each subset.
    static func baseline(ofSubsets reports: [Report]) -> [UInt8] {
        baseline([
            .init(name: "subsets", value: .object(reports.map { .init(name: $0.subset, value: .object($0.recorded)) }))
        ])
    }

    private static func baseline(_ members: [ReportValue.Member]) -> [UInt8] {
        let header: ReportValue = ["schema": .text(baselineSchema), "quorum_version": .text(QuorumVersion.current)]
        return header.adding(members).json()
    }

    private var recorded: [ReportValue.Member] {
        let checks: [ReportValue] = checks.map { check in
            [
                "id": .text(check.id), "verdict": .text(check.verdict.rawValue),
                "findings": .list(check.findings.map { .object($0.recorded) }),
            ]
        }
        return [.init(name: "checks", value: .list(checks)), .init(name: "snapshot", value: snapshot?.value ?? .null)]
    }
}

extension DataSnapshot {
    var value: ReportValue {
        ["targets": .list(targets.map { .text($0) }), "splits": .list(splits.map { RecordedSplit($0).value })]
    }
}

extension ReportValue {
    /// The members of objects are sorted by name.
    fileprivate init(json: Any) {
        self =
            switch json {
            case let members as [String: Any]:
                .object(members.sorted { $0.key < $1.key }.map { .init(name: $0.key, value: Self(json: $0.value)) })
            case let elements as [Any]: .list(elements.map(Self.init(json:)))
            case let text as String: .text(text)
            case let number as NSNumber where number.objCType.pointee == CChar(UInt8(ascii: "c")):
                .bool(number.boolValue)
            case let number as NSNumber:
                Int(exactly: number.doubleValue).map { .integer($0) } ?? .number(number.doubleValue)
            default: .null
            }
    }
}
