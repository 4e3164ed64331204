internal import DatasetReader
internal import QuorumCore

/// Encodes reports as JSON (`quorum.report/1`). Members keep their order, so equal reports produce equal bytes.
struct ReportJSON {
    private var bytes: [UInt8] = []
    private var depth = 0

    static func bytes(of report: Report) -> [UInt8] {
        bytes(of: report.value)
    }

    static func bytes(of value: ReportValue) -> [UInt8] {
        var writer = ReportJSON()
        writer.write(value)
        writer.bytes.append(0x0A)
        return writer.bytes
    }

    private mutating func write(_ value: ReportValue) {
        switch value {
        case .null: append("null")
        case .bool(let value): append(value ? "true" : "false")
        case .integer(let value): append(String(value))
        case .number(let value): append(value.isFinite ? value.description : "null")
        case .text(let value): bytes.appendJSONString(value)
        case .list(let elements):
            writeAll(elements, UInt8(ascii: "["), UInt8(ascii: "]")) { writer, element in writer.write(element) }
        case .object(let members):
            writeAll(members, UInt8(ascii: "{"), UInt8(ascii: "}")) { writer, member in
                writer.bytes.appendJSONString(member.name)
                writer.append(": ")
                writer.write(member.value)
            }
        }
    }

    /// Writes a flat container on one line, and a nested one with one element per line.
    private mutating func writeAll<Element>(
        _ elements: [Element], _ open: UInt8, _ close: UInt8, _ body: (inout ReportJSON, Element) -> Void
    ) {
        bytes.append(open)
        let isNested = elements.contains { element in
            switch (element as? ReportValue) ?? (element as? ReportValue.Member)?.value {
            case .list(let inner): !inner.isEmpty
            case .object(let inner): !inner.isEmpty
            default: false
            }
        }
        depth += 1
        for (index, element) in elements.enumerated() {
            if index > 0 { append(isNested ? "," : ", ") }
            if isNested { newline() }
            body(&self, element)
        }
        depth -= 1
        if isNested { newline() }
        bytes.append(close)
    }

    private mutating func newline() {
        bytes.append(0x0A)
        for _ in 0..<depth * 2 { bytes.append(0x20) }
    }

    private mutating func append(_ text: String) { bytes.append(contentsOf: text.utf8) }
}

extension ReportValue {
    /// Encodes the value as JSON with a trailing newline.
    package func json() -> [UInt8] { ReportJSON.bytes(of: self) }
}

extension Report {
    /// The report as JSON, schema `quorum.report/1`.
    public func json() -> [UInt8] { ReportJSON.bytes(of: self) }

    var value: ReportValue {
        guard case .object(var members) = plainValue else { return plainValue }
        if let declared { members.append(.init(name: "settings_file", value: .text(declared.path))) }
        if let snapshot { members.append(.init(name: "snapshot", value: snapshot.value)) }
        if let comparison { members.append(.init(name: "comparison", value: comparison.reported)) }
        if let gateFailures { members.append(.init(name: "gate", value: Self.gateValue(gateFailures))) }
        return .object(members)
    }

    private static func gateValue(_ failures: [Gate.Failure]) -> ReportValue {
        let table: FindingTable<Gate.Failure> = [
            .text("id") { $0.id }, .text("reason") { $0.reason }, .json("could_run") { .bool($0.couldRun) },
        ]
        return ["passed": .bool(failures.isEmpty), "failures": table.values(failures)]
    }

    private var plainValue: ReportValue {
        [
            "schema": .text(Self.schema),
            "quorum_version": .text(QuorumVersion.current),
            "notes": .list(notes.map { .text($0) }),
            "inputs": .list(
                inputs.map { input in
                    [
                        "split": .text(input.split), "path": ReportValue(input.path),
                        "sha256": ReportValue(input.sha256), "rows": .integer(input.rows),
                        "columns": .list(input.columns.map { .text($0) }),
                        "files": .list(
                            input.files.map { file in
                                [
                                    "path": .text(file.path), "sha256": ReportValue(file.sha256),
                                    "rows": .integer(file.rows),
                                ]
                            }),
                    ]
                }),
            "reading": reading.value,
            "settings": settings,
            "problems": .list(problems.map(\.value)),
            "checks": .list(checks.map(\.value)),
            "verdict": .text(verdict.rawValue),
            "seconds": .number(seconds),
        ]
    }
}

extension CheckResult {
    var value: ReportValue {
        [
            "id": .text(id), "verdict": .text(verdict.rawValue), "summary": .text(summary),
            "advice": ReportValue(advice), "missing": ReportValue(missingInput?.rawValue),
            "cause": ReportValue(cause), "values": values, "examples": .list(examples),
            "traits": .list(CheckTrait.allCases.filter(traits.contains).map { .text($0.rawValue) }),
            "findings": .list(findings.map { $0.reported(check: id) }),
        ]
    }
}
