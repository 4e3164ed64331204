import Foundation

/// A temporary folder that is removed with the last reference to it.
final class ScratchFolder: Sendable {
    let path: String

    init(in parent: String) throws {
        path = "\(parent)/\(UUID().uuidString)"
        do {
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        } catch {
            throw CommandFailure(
                "unwritable", "\(parent): it cannot be created; check that the disk has space", path: parent)
        }
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }
}
