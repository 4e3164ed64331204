package import DatasetReader
internal import Foundation
internal import QuorumCore
internal import TableIO
internal import TableScans
internal import YAMLFiles

/// A YAML file that describes a dataset: its files, the roles of its columns, its rules and its accepted findings.
///
/// It names only files to read. Whatever runs a program, reaches an address or writes a file stays an option.
package struct SettingsFile {
    /// Returns the files that a path in the settings stands for, or nil if it is out of reach.
    package typealias Locator = (_ path: String) -> [String]?

    /// The latest version of the format. Raise it when a key changes its meaning.
    ///
    /// In version 1, a folder under `data` is always one dataset.
    static let version = 2
    private static let errorCode = "bad_settings"
    private static let optionsOnly: Set = [
        "json", "html", "markdown", "out", "plan", "write_baseline", "embed", "embed_endpoint", "vectors",
        "heard", "recogniser", "recogniser_endpoint", "temporary", "memory", "threads", "project", "settings",
    ]

    package internal(set) var description = DatasetDescription()
    package private(set) var configuration: String?
    /// The names or globs of the subsets to read; empty for all.
    package private(set) var chosenSubsets: [String] = []
    package private(set) var references: [String] = []
    package private(set) var roles = ColumnRoles()
    package private(set) var reading = ReadingOptions()
    /// These two are lists in the form of their options.
    package private(set) var checks: String?
    package private(set) var failOn: String?
    package private(set) var thresholds: [String: Double] = [:]
    package private(set) var terms: String?
    package private(set) var lexicon: String?
    /// The earlier report or baseline.
    package private(set) var compare: String?
    package private(set) var isThorough = false
    package private(set) var examples: Int?
    package private(set) var declarations: Declarations

    /// Where each column that has a role is named.
    private var roleFields: [(column: String, field: YAMLField)] = []
    let root: YAMLField
    let locate: Locator

    /// Whether the file was written before folders could have subsets.
    package var predatesSubsets: Bool {
        declarations.version ?? 1 < 2 && !description.needsSecondVersion && chosenSubsets.isEmpty
            && declarations.acceptances.allSatisfy { $0.subset == nil }
    }

    /// - Parameter folder: Where relative paths start. By default, that is the file's folder.
    package init(contentsOf path: String, folder: String? = nil) throws {
        let folder = folder.map { $0 + "/" } ?? path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        try self.init(contentsOf: path) { [$0.hasPrefix("/") ? $0 : folder + $0] }
    }

    /// The keys `data` and `audio_root` are ignored if `locate` cannot reach them. Any other path is then an error.
    package init(contentsOf path: String, locate: @escaping Locator) throws {
        try self.init(YAMLField(contentsOf: path, code: Self.errorCode), locate: locate)
        try checkOverrides()
    }

    init(_ root: YAMLField, locate: @escaping Locator) throws {
        self.root = root
        self.locate = locate
        declarations = Declarations(path: root.file, rules: [], acceptances: [])
        guard !root.isNull else { return }
        for (key, _) in root.members ?? [] where Self.optionsOnly.contains(try key.text().replacing("-", with: "_")) {
            throw key.error(
                "a settings file names no program, address, output or resource; pass "
                    + "--\(try key.text().replacing("_", with: "-")) on the command line")
        }
        let mapping = try YAMLMapping(root)
        // A key without a value, such as `accept:` above commented entries, is as good as none.
        func field(_ key: String) -> YAMLField? { mapping[key].flatMap { $0.isNull ? nil : $0 } }
        let version = try field("version").map(Self.version)
        try readFiles(field, locate)
        try readRoles(field)
        try readChecks(field)
        var reader = RuleReader()
        if let rows = field("rows") { try reader.readRows(rows) }
        try readColumns(field("columns"), &reader, locate)
        for rule in try Self.list(field("rules"), of: "rules") { try reader.readRule(rule) }
        let acceptances = try Self.list(field("accept"), of: "findings").map { try Acceptance($0) }
        _ = try field("description")?.text()
        try mapping.rejectUnknownKeys()
        reading.declaredColumns = reader.rules.declaredColumns
        // A file does not switch off its own rules.
        if let chosen = checks, !reader.rules.isEmpty { checks = chosen == "none" ? "rules" : chosen + ",rules" }
        declarations = Declarations(path: root.file, rules: reader.rules, acceptances: acceptances, version: version)
    }

    /// Drops the accepted findings that are those of other subsets.
    mutating func keepAcceptances(ofSubset name: String) {
        declarations = Declarations(
            path: declarations.path, rules: declarations.rules,
            acceptances: declarations.acceptances.filter { $0.holds(inSubset: name) }, version: declarations.version)
    }

    /// Adds the line to an error about a column that this file gives a role.
    package func locating(_ error: any Error) -> any Error {
        guard let error = error as? DatasetError, error.code == "unknown_column",
            let named = roleFields.first(where: { error.reason.arguments(.subject).contains($0.column) })
        else { return error }
        let located = named.field.error("in \(error.path), \(error.reason)")
        return DatasetError(error.code, located.path, located.reason)
    }

    private static func version(_ field: YAMLField) throws -> Int {
        let stated = try field.integer(in: 1...1_000_000)
        guard stated <= version else {
            throw field.error("this Quorum reads settings up to version \(version); upgrade Quorum to use this file")
        }
        return stated
    }

    private static func paths(_ field: YAMLField, _ locate: Locator, isOptional: Bool = false) throws -> [String] {
        try field.texts().flatMap { path -> [String] in
            guard !path.contains("://") else { throw field.error("'\(path)' is an address; name a local file") }
            guard let found = locate(path) ?? (isOptional ? [] : nil) else {
                throw field.error("'\(path)' is not among the uploaded files; upload it, or remove this line")
            }
            return found
        }
    }

    private mutating func readFiles(_ field: (String) -> YAMLField?, _ locate: Locator) throws {
        func paths(_ field: YAMLField?, isOptional: Bool = false) throws -> [String] {
            try field.map { try Self.paths($0, locate, isOptional: isOptional) } ?? []
        }
        func path(_ key: String, isOptional: Bool = false) throws -> String? {
            _ = try field(key)?.text()
            return try paths(field(key), isOptional: isOptional).first
        }
        description = try DatasetDescription(reading: field) { path, isOptional in
            _ = try path.text()
            return try Self.paths(path, locate, isOptional: isOptional)
        }
        configuration = try field("config")?.text()
        chosenSubsets = try field("subset")?.texts() ?? []
        references = try paths(field("reference"))
        terms = try path("terms")
        lexicon = try path("lexicon")
        compare = try path("compare")
        let separator = try field("separator").map { field in
            guard let byte = TableOptions.separator(named: try field.text()) else {
                throw field.expected("a single character such as ';', or tab")
            }
            return byte
        }
        reading = ReadingOptions(
            tables: TableOptions(
                separator: separator, hasHeader: try field("header")?.boolean(),
                encoding: try field("encoding")?.text(), sheet: try field("sheet")?.text()),
            exactLabels: try field("exact_labels")?.boolean() ?? false)
        reading.audioRoot = try path("audio_root", isOptional: true)
    }

    private mutating func readRoles(_ field: (String) -> YAMLField?) throws {
        var named: [(column: String, field: YAMLField)] = []
        func columns(_ key: String) throws -> [String] {
            let names = try field(key)?.texts() ?? []
            named += names.map { ($0, field(key)!) }
            return names
        }
        func role(_ key: String) throws -> ColumnRoles.Role? {
            _ = try field(key)?.text()
            return try columns(key).first.map { ColumnRoles.Role($0) }
        }
        roles = ColumnRoles(
            label: try role("label"), text: try role("text"), id: try role("id"),
            groups: try columns("group").map { ColumnRoles.Role($0) }, time: try role("time"),
            protected: try columns("protected").map { ColumnRoles.Role($0) },
            probabilities: try field("probabilities")?.text(), audio: try role("audio"), split: try role("split"))
        roles.input = try columns("input")
        roles.target = try columns("target")
        roles.ignored = try columns("ignore")
        roleFields = named
    }

    private mutating func readChecks(_ field: (String) -> YAMLField?) throws {
        func list(_ key: String, validate: (String) throws -> Void) throws -> String? {
            guard let field = field(key) else { return nil }
            let list = try field.texts().joined(separator: ",")
            do { try validate(list) } catch { throw field.error("\(error)") }
            return list
        }
        checks = try list("checks") { if $0 != "none" { _ = try Measures.checkIDs(in: $0) } }
        failOn = try list("fail_on") { _ = try Gate(parsing: $0) }
        thresholds = try field("thresholds").map { try ThresholdFile.values(in: $0) } ?? [:]
        isThorough = try field("thorough")?.boolean() ?? false
        examples = try field("examples")?.integer(in: 0...1_000_000)
    }

    private mutating func readColumns(_ field: YAMLField?, _ reader: inout RuleReader, _ locate: Locator) throws {
        guard let field else { return }
        guard let members = field.members else { throw field.expected("rules for each column, as age: {min: 0}") }
        for (key, value) in members {
            let name = try key.text()
            // As in the schemas of `quorum generate`, a type can stand alone.
            let content: YAMLNode.Content =
                value.isNull
                ? .mapping([]) : value.node.text == nil ? value.node.content : .mapping([("type", value.node)])
            let node = YAMLNode(content: content, origin: value.node.origin)
            let mapping = try YAMLMapping(YAMLField(node: node, path: value.path, file: value.file, code: value.code))
            try reader.readColumn(name, mapping)
            try reader.readReference(of: name, mapping) { try Self.paths($0, locate) }
            if let own = mapping["thresholds"] {
                thresholds.merge(try ThresholdFile.values(in: own, column: name)) { $1 }
            }
            try mapping.rejectUnknownKeys()
            // A name that the file has twice is no typo, so its absence is a fault of the data.
            if roleFields.contains(where: { $0.column == name }) { roles.mayBeAbsent.insert(name) }
        }
    }

    private static func list(_ field: YAMLField?, of things: String) throws -> [YAMLField] {
        guard let field else { return [] }
        guard let elements = field.elements else { throw field.expected("a list of \(things), each after a dash") }
        return elements
    }
}
