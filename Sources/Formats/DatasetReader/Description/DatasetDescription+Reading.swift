internal import QuorumCore
internal import YAMLFiles

extension DatasetDescription {
    /// Returns the files that a path of a settings file stands for.
    ///
    /// - Parameter isOptional: Whether a path that is out of reach is ignored, instead of being an error.
    package typealias Locator = (_ path: YAMLField, _ isOptional: Bool) throws -> [String]

    /// The keys that name the files of a dataset, or of a subset under `subsets`.
    package static let fileKeys = ["data", "train", "validation", "test", "splits", "join"]

    /// Reads the keys of a settings file that describe its files.
    ///
    /// - Parameter field: Returns the value of a key, or nil if it has none.
    package init(reading field: (String) -> YAMLField?, locate: Locator) throws {
        try readFiles(field, subset: nil, locate)
        skipped = try Self.items(field("skip")).flatMap { try locate($0, true) }
        isTogether = try field("together")?.boolean() ?? false
        guard let subsets = field("subsets") else { return }
        guard let members = subsets.members else {
            throw subsets.expected("the settings of each subset, as {\"math_*\": {target: answer}}")
        }
        for (key, block) in members {
            let mapping = try YAMLMapping(block)
            let name = try key.text()
            overrides.append(Override(subset: name, line: SettingsLine(key)))
            try readFiles({ mapping[$0].flatMap { $0.isNull ? nil : $0 } }, subset: name, locate)
        }
    }

    private mutating func readFiles(_ field: (String) -> YAMLField?, subset: String?, _ locate: Locator) throws {
        var places = ["train", "validation", "test"].compactMap { split in field(split).map { (split, $0) } }
        if let named = field("splits") {
            guard let members = named.members else { throw named.expected("the files of each split, as {dev: a.csv}") }
            for (key, value) in members {
                let name = try key.text()
                guard !places.contains(where: { $0.0 == name }) else { throw key.error("the split is named twice") }
                places.append((name, value))
            }
        }
        let whole = try Self.entries(field("data"), split: nil, subset: subset, locate)
        let namesOwnSplits = !whole.isEmpty && whole.allSatisfy { PathTemplate($0.path).placeholders.contains(.split) }
        if let data = field("data"), !places.isEmpty, !namesOwnSplits {
            throw data.error("the file also names the files of each split; keep only one of the two")
        }
        entries += whole
        for (split, value) in places { entries += try Self.entries(value, split: split, subset: subset, locate) }
        joins += try Self.joins(field("join"), subset: subset, locate)
    }

    /// One value, or the elements of a list.
    private static func items(_ field: YAMLField?) -> [YAMLField] { field.map { $0.elements ?? [$0] } ?? [] }

    private static func entries(
        _ field: YAMLField?, split: String?, subset: String?, _ locate: Locator
    ) throws -> [Entry] {
        try items(field).flatMap { item -> [Entry] in
            var entry = Entry(split: split, path: "", subset: subset, line: SettingsLine(item))
            var path = item
            if item.members != nil {
                let mapping = try YAMLMapping(item)
                entry.rename = try renames(mapping["rename"])
                entry.joins = try joins(mapping["join"], subset: nil, locate)
                _ = mapping["path"]
                try mapping.rejectUnknownKeys()
                path = try mapping.require("path", example: "test.csv")
            }
            return try locate(path, split == nil).map { located in
                entry.path = located
                return entry
            }
        }
    }

    private static func joins(_ field: YAMLField?, subset: String?, _ locate: Locator) throws -> [Join] {
        try items(field).flatMap { item -> [Join] in
            var join = Join(path: "", subset: subset, line: SettingsLine(item))
            var path = item
            if item.members != nil {
                let mapping = try YAMLMapping(item)
                join.keys = try mapping["by"]?.texts() ?? []
                join.rename = try renames(mapping["rename"])
                _ = mapping["path"]
                try mapping.rejectUnknownKeys()
                path = try mapping.require("path", example: "labels.csv")
            }
            return try locate(path, false).map { located in
                join.path = located
                return join
            }
        }
    }

    private static func renames(_ field: YAMLField?) throws -> [String: String] {
        guard let field else { return [:] }
        guard let members = field.members else { throw field.expected("the new name of each column, as {old: new}") }
        return Dictionary(try members.map { (try $0.key.text(), try $0.value.text()) }) { $1 }
    }
}
