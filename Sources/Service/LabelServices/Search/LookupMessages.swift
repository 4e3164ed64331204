import Foundation
package import LabelStore
package import QuorumCore
package import ServiceRecords

/// What the server asks of `quorum lookup`. It is passed in a file, because arguments are visible to all users of the
/// machine.
package struct LookupRequest: Codable, Sendable {
    package let project: ProjectID
    let conditions: TaskFilterJSON
    /// The text to look for, or else the path of a decoded recording.
    package let text: String?
    package let recording: String?

    package init(project: ProjectID, conditions: TaskFilterJSON, text: String?, recording: String?) {
        self.project = project
        self.conditions = conditions
        self.text = text
        self.recording = recording
    }

    package var filter: TaskFilter { get throws { try conditions.validated() } }
}

/// What `quorum lookup` prints.
package struct LookupOutput: Codable, Sendable {
    package struct Match: Codable, Sendable {
        package let task: TaskID
        package let similarity: Double
        package let containment: Double?

        package init(task: TaskID, similarity: Double, containment: Double?) {
            self.task = task
            self.similarity = similarity
            self.containment = containment
        }
    }

    package static let maxMatches = 50

    package let matches: [Match]
    package let more: Bool
    package let compared: Int
    package let unreadable: Int

    /// - Parameter matches: The best first, with each task once.
    package init(_ matches: [Match], compared: Int, unreadable: Int = 0) {
        self.matches = Array(matches.prefix(Self.maxMatches))
        more = matches.count > Self.maxMatches
        self.compared = compared
        self.unreadable = unreadable
    }
}
