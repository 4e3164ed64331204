internal import DatasetReader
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

    init(contentsOf path: String) throws(DatasetError) {
        let json = try? JSONSerialization.jsonObject(with: Data(try TextFile.text(path).utf8))
        guard FilePattern.exists(path) else {
            throw DatasetError(
                "not_a_report", path,
                "there is no such baseline; check the path, or write it first with \(option: .writeBaseline)")
        }
        let root = json.map(ReportValue.init(json:))
        guard let root, [Report.schema, Report.baselineSchema].contains(root["schema"]?.stringValue),
            let listed = root["checks"]?.arrayValue
        else {
            throw DatasetError(
                "not_a_report", path,
                "this is not a report; use a file written by quorum measure --json or --write-baseline")
        }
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
        let statistics = checks.first { $0.id == "stats.columns" }?.values
        let splits =
            root["snapshot"]?["splits"]?.arrayValue?.map { RecordedSplit($0) }
            ?? root["inputs"]?.arrayValue?.map { RecordedSplit(input: $0, statistics: statistics) }
        guard splits?.contains(where: { $0 == nil }) != true else {
            throw DatasetError("not_a_report", path, "its description of the data is damaged; write the baseline again")
        }
        self.splits = splits?.compactMap(\.self) ?? []
    }

    subscript(check id: String) -> Check? { checks.first { $0.id == id } }

    /// The earlier version of a split. The name of the only split does not matter.
    func split(_ name: String, among count: Int) -> RecordedSplit? {
        count == 1 && splits.count == 1 ? splits[0] : splits.first { $0.name == name }
    }
}

extension Report {
    static let baselineSchema = "quorum.baseline/1"

    /// The parts of the report that a comparison needs. They quote no rows or values, so they can be committed.
    package func baseline() -> [UInt8] {
        let checks: [ReportValue] = checks.map { check in
            [
                "id": .text(check.id), "verdict": .text(check.verdict.rawValue),
                "findings": .list(check.findings.map { .object($0.recorded) }),
            ]
        }
        let value: ReportValue = [
            "schema": .text(Self.baselineSchema), "quorum_version": .text(QuorumVersion.current),
            "checks": .list(checks),
            "snapshot": snapshot?.value ?? .null,
        ]
        return value.json()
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
