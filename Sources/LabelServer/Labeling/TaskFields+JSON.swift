import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

extension Form {
    /// A task's fields by name, with the URL of each file in its place. Its other imported columns stay hidden.
    /// Nil for a project of one kind, whose chunk says it all.
    func fieldsJSON(of task: TaskID, _ content: ChunkContent) -> [String: JSONTree]? {
        guard encoding == .object else { return nil }

        let values = TaskFields(of: self, in: content).values
        var json = values.mapValues(\.withShortestNumbers)
        for field in fields where field.type.isFile && values[field.name] != nil {
            let name = field.name.addingPercentEncoding(withAllowedCharacters: .alphanumerics.union(["_", "-"])) ?? ""
            let urls = field.storedFiles(in: values[field.name]).indices.map {
                JSONTree.string(Endpoint.basePath + "tasks/\(task)/fields/\(name)/\($0)")
            }
            json[field.name] = field.isList ? JSONTree.array(urls) : urls.first
        }
        if case .audio = content, let main = fields.first {
            json[main.name] = .string(Endpoint.basePath + "tasks/\(task)/audio")
        }
        return json
    }
}
