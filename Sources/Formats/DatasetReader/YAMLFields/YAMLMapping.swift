internal import QuorumCore

/// A mapping in a YAML file. It records the keys that are looked up, so that any other key can be reported as unknown.
package final class YAMLMapping {
    package let field: YAMLField
    private let members: [(key: String, value: YAMLField)]
    private let defaults: YAMLMapping?
    private var knownKeys: [String] = []

    /// - Parameter defaults: Supplies the keys that `field` does not have.
    package init(_ field: YAMLField, defaults: YAMLMapping? = nil) throws {
        guard let members = field.members else { throw field.expected("settings in the form 'name: value'") }
        self.field = field
        self.members = try members.map { (try $0.key.text(), $0.value) }
        self.defaults = defaults
    }

    package subscript(key: String) -> YAMLField? {
        if !knownKeys.contains(key) { knownKeys.append(key) }
        let inherited = defaults?[key]
        return members.first { $0.key == key }?.value ?? inherited
    }

    package func require(_ key: String, example: String) throws -> YAMLField {
        guard let value = self[key] else {
            throw field.error("'\(key)' is missing; add it, as in '\(key): \(example)'")
        }
        return value
    }

    /// Finds one of several keys that exclude each other. Those of this mapping replace those of its defaults.
    package func oneOf(_ keys: [String]) throws -> (key: String, value: YAMLField)? {
        knownKeys += keys.filter { !knownKeys.contains($0) }
        let inherited = try defaults?.oneOf(keys)
        let found = members.filter { keys.contains($0.key) }
        guard found.count < 2 else {
            throw found[1].value.error("it cannot be combined with '\(found[0].key)'; remove one of them")
        }
        return found.first ?? inherited
    }

    package func rejectUnknownKeys() throws {
        guard let member = members.first(where: { !knownKeys.contains($0.key) }) else { return }
        throw member.value.unknown("setting", member.key, among: knownKeys)
    }
}
