/// Whether anybody could have meant what a check found.
enum Tier: String, Codable, Comparable, Sendable {
    /// A fact about the data that may be intended. It gets one line, and stops no run unless a gate asks for it.
    case observation
    /// Defects make the headline, the count of problems and the default exit code.
    case defect

    static func < (a: Tier, b: Tier) -> Bool { a == .observation && b == .defect }
}
