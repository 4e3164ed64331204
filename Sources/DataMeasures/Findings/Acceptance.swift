internal import DatasetReader
internal import Foundation
internal import QuorumCore
internal import YAMLFiles

/// A team's decision that one finding is fine, from the key `accept` of a settings file.
struct Acceptance: Codable, Equatable, Sendable {
    /// What an acceptance means for the finding that it names.
    enum Standing: Codable, Equatable, Sendable {
        case accepted(Acceptance)
        case expired(Acceptance)
        case outgrown(Acceptance)

        var acceptance: Acceptance {
            switch self {
            case .accepted(let acceptance), .expired(let acceptance), .outgrown(let acceptance): acceptance
            }
        }
    }

    /// The largest size that is accepted.
    struct Limit: Codable, Equatable, Sendable {
        let value: Double
        /// Whether it is a percentage of the split's rows.
        let isPercentage: Bool
        let text: String
    }

    /// The id of a check or of a `ProblemFamily`.
    let check: String
    let column: String?
    /// The name or glob of the subsets in which it holds; nil for all.
    let subset: String?
    /// Nil for any.
    let splits: Set<String>?
    let kind: String?
    let size: Limit?
    let reason: String
    /// The last day on which it holds, in UTC, as `2027-06-30`.
    let until: String?
    /// Its line in the settings file. Those from elsewhere have distinct negative numbers.
    var line: Int

    static var today: String { Day.text(Day.today) }

    func holds(inSubset name: String) -> Bool { subset.map { SubsetPattern.matches($0, name) } ?? true }

    /// Nil unless this acceptance names the finding.
    func standing(of finding: Finding, check: String, on day: String) -> Standing? {
        guard check == self.check, finding.column == column, splits == nil || splits == Set(finding.splits),
            kind == finding.kind || kind == nil && !finding.requiresKind
        else { return nil }
        return standing(at: finding.size, on: day)
    }

    /// Nil unless this acceptance names the problem of which the finding is a part.
    ///
    /// - Parameter size: That of the whole problem.
    func standing(of finding: Finding, in family: ProblemFamily, size: Double, on day: String) -> Standing? {
        guard check == family.rawValue, splits == nil || splits == Set(finding.splits),
            column == nil || column == finding.column
        else { return nil }
        var whole = finding.size
        if family != .drift { whole.value = size }
        return standing(at: whole, on: day)
    }

    private func standing(at found: Finding.Size, on day: String) -> Standing {
        if let until, until < day { return .expired(self) }
        guard let size else { return .accepted(self) }
        // A percentage cannot limit a score.
        let limit = size.isPercentage ? found.total.map { size.value * Double($0) / 100 } : size.value
        return limit.map { found.value <= $0 } == true ? .accepted(self) : .outgrown(self)
    }

    /// The entry that accepts a finding at its present size, without a reason.
    static func line(for finding: Finding, of check: String) -> String {
        let value = finding.size.value
        let members: [(key: String, value: String?)] = [
            ("check", check), ("column", finding.column.map { YAMLNode.inline($0) }),
            ("splits", finding.splits.isEmpty ? nil : YAMLNode.inline(finding.splits)),
            ("kind", finding.kind.map { YAMLNode.inline($0) }),
            ("size", (value == value.rounded() ? value : (value * 100).nextUp.rounded(.up) / 100).numeral),
            ("reason", "\"\""),
        ]
        return "{" + members.compactMap { key, value in value.map { "\(key): \($0)" } }.joined(separator: ", ") + "}"
    }
}

extension Acceptance {
    /// - Parameter given: A reason to use instead of the entry's own.
    init(_ field: YAMLField, reason given: String? = nil) throws {
        let mapping = try YAMLMapping(field)
        let check = mapping["check"] ?? mapping["problem"]
        let reason = mapping["reason"]
        let size = mapping["size"]
        column = try mapping["column"]?.text()
        subset = try mapping["subset"]?.text()
        kind = try mapping["kind"]?.text()
        splits = try mapping["splits"].map { Set(try $0.texts()) }
        until = try mapping["until"].map(Self.day)
        line = field.line
        try mapping.rejectUnknownKeys()
        self.check = try Self.check(check ?? mapping.require("check", example: "drift.columns"))
        self.size = try size.map(Self.limit)
        self.reason = given ?? reason?.node.text?.trimmingCharacters(in: .whitespacesAndNewlines) ?? ""
        guard !self.reason.isEmpty else {
            throw field.error("say why this finding is fine, as in reason: \"Prices rose in March.\"")
        }
        guard size != nil || !self.check.hasPrefix("leakage.") else {
            throw field.error(
                "accepted leakage needs a size, or it could grow unnoticed; copy the line that the report prints")
        }
    }

    private static func check(_ field: YAMLField) throws -> String {
        let name = try field.text()
        if ProblemFamily(rawValue: name) != nil { return name }
        let found = Measures.checkIDs(matching: name)
        guard let first = found.first else {
            throw field.error(Message(verbatim: UnknownCheck(name: name).description))
        }
        guard first == name else { throw field.error("'\(name)' is a family; name one check, such as \(first)") }
        return name
    }

    private static func limit(_ field: YAMLField) throws -> Limit {
        let text = try field.text()
        let isPercentage = text.hasSuffix("%")
        let number = isPercentage ? Double(text.dropLast().trimmingCharacters(in: .whitespaces)) : field.node.number
        guard let number, number.isFinite, number >= 0 else {
            throw field.expected("the size that the report prints, or a share of the rows such as 2%")
        }
        return Limit(value: number, isPercentage: isPercentage, text: text)
    }

    private static func day(_ field: YAMLField) throws -> String {
        let text = try field.text()
        guard text.utf8.count == 10,
            Array(text.utf8).withUnsafeBytes({ ISO8601Parser.dateTime($0)?.date.isValid }) == true
        else { throw field.expected("a date such as 2027-06-30") }
        return text
    }
}
