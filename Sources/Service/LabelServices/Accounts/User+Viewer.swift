package import LabelStore
import QuorumCore
package import ServiceRecords

extension User {
    package static let maxNameLength = 64

    /// The user as somebody who is shown answers or labels now.
    package var viewer: Viewer { Viewer(id, at: .now) }
}
