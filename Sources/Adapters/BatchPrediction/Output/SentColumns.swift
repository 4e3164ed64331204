import Importer
import QuorumCore

/// Which columns of a table a model gets, if Quorum chose them.
struct SentColumns: Sendable, Encodable {
    private static let maxListed = 12

    let source: String
    let sent: [String]
    let leftOut: [String]
    /// The choice in a sentence. Nil if the model gets the column `text`, and no other but `id` is there.
    let note: String?

    init(_ example: ExampleColumns, of path: String) {
        source = path
        sent = example.sent
        leftOut = example.leftOut
        guard !sent.isEmpty, sent != ["text"] || leftOut.contains(where: { $0 != "id" }) else {
            note = nil
            return
        }
        func list(_ names: [String]) -> String {
            let listed = names.prefix(Self.maxListed).map { name in
                "'\(name)'" + (example.answeredChats.contains(name) ? " without its last reply" : "")
            }
            let more = names.count - listed.count
            return listed.joined(separator: ", ") + (more > 0 ? " and \(more) more" : "")
        }
        let tools =
            ". The model does not see the tools that the chats could call; to send them, give --data and --project of a "
            + "project with a field 'tools'"
        note =
            "Guessed for \(path): the model gets \(list(sent))" + (leftOut.isEmpty ? "" : ", but not \(list(leftOut))")
            + "; if that is wrong, choose one column with \(option: .text)" + (leftOut.contains("tools") ? tools : "")
    }
}
