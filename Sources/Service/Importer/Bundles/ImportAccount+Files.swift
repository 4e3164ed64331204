internal import QuorumCore

extension ImportAccount {
    /// Accounts for members of a set that were not read, in one line.
    mutating func leaveOut(files: [String], _ reason: Message) {
        guard let first = files.first else { return }
        let names = files.prefix(3).joined(separator: ", ") + (files.count > 3 ? ", …" : "")
        leftOut.notes.append(
            files.count == 1 ? "\(first) left out: \(reason)" : "\(files.count) files left out: \(reason) (\(names))")
    }
}
