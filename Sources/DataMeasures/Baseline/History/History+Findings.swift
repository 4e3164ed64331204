internal import Foundation

/// The size of a finding within the new rows of a version, by which a history follows it.
struct NewRowsSize {
    /// A share of `rows` or, for a finding that counts nothing, its own size.
    let value: Double
    let rows: Int?

    /// - Parameters:
    ///   - earlier: The size in the version before.
    ///   - appendedRows: Nil unless rows were appended to that version.
    init(_ size: Finding.Size, since earlier: Finding.Size? = nil, appendedRows: Int? = nil) {
        rows = size.total.map { max(1, appendedRows ?? $0) }
        let added = size.value - (appendedRows == nil ? 0 : earlier?.value ?? 0)
        let exact = rows.map { min(1, max(0, added / Double($0))) } ?? size.value
        value = Double(String(format: "%.3g", exact))!
    }
}

extension Finding {
    /// Whether a history keeps its size. Most other findings are the small differences of every column between splits.
    var isRemembered: Bool { verdict > .pass || size.total != nil }

    /// What a history calls the finding.
    func key(in check: String) -> String {
        ([check, column, kind].compactMap(\.self) + splits.sorted()).joined(separator: "/")
    }
}

extension History {
    /// A share of rows may lie this many standard deviations of sampling noise above the earlier ones.
    private static let deviations = 3.0
    private static let minDrift = 0.3

    /// Whether recent versions had the finding, in about this size or a larger one.
    func isUsual(_ size: NewRowsSize, of key: String, inAtLeast count: Int = 1) -> Bool {
        let sizes = recent.compactMap { $0.findings[key] }
        guard versions.count > 1, sizes.count >= count else { return false }
        guard let rows = size.rows else { return size.value <= 1.3 * sizes.max()! + 0.05 }
        let course = course(of: key, size)
        return course.jump(beyond: Self.margin(course, rows: rows))?.isRise != true
    }

    /// Nil unless the finding's share of the new rows has grown far beyond that in the first versions.
    func drift(_ size: NewRowsSize, of key: String) -> Course.Departure? {
        guard let rows = size.rows else { return nil }
        let course = course(of: key, size)
        return course.drift(beyond: max(Self.minDrift, Self.margin(course, rows: rows))).flatMap {
            $0.isRise ? $0 : nil
        }
    }

    private func course(of key: String, _ size: NewRowsSize) -> Course {
        Course(.share, today: size.value, in: self, about: key) { $0.findings[key] ?? 0 }
    }

    private static func margin(_ course: Course, rows: Int) -> Double {
        max(Course.margin(after: course.steps), deviations / Double(rows).squareRoot())
    }
}
