import QuorumCore
import YAMLFiles

extension JSONTree {
    /// Every scalar but null is a string, so `no` and `1.10` stay as they are.
    init(yaml text: String) throws {
        do {
            self.init(try YAMLReader.node(of: text, maxSize: 2 * APIDecoder.maxBodyBytes))
        } catch {
            throw DomainError.invalid(
                "source",
                error.problem.map { "The file is neither JSON nor YAML; correct line \(error.line) (\($0))." }
                    ?? "The file grows too large or too deep in line \(error.line); use fewer aliases and levels.")
        }
    }

    private init(_ node: YAMLNode) {
        self =
            switch node.content {
            case .null: .null
            case .scalar(let text): .string(text)
            case .list(let elements): .array(elements.map(JSONTree.init))
            case .mapping(let members): .object(Dictionary(uniqueKeysWithValues: members.map { ($0, JSONTree($1)) }))
            }
    }
}
