/// A range of integer ratings, such as 1 to 5.
package struct RatingScale: Sendable, Hashable {
    /// The allowed number of points on a scale.
    package static let sizes = 2...101
    private static let bounds = -999_999...999_999
    package static let `default` = RatingScale(unchecked: 1, 5)

    package let lowest: Int
    package let highest: Int

    private init(unchecked lowest: Int, _ highest: Int) {
        self.lowest = lowest
        self.highest = highest
    }

    /// - Throws: `RatingScaleError` unless there are 2 to 101 points, each of at most six digits.
    package init(lowest: Int, highest: Int) throws(RatingScaleError) {
        guard Self.bounds.contains(lowest), Self.bounds.contains(highest),
            Self.sizes.contains(highest - lowest + 1)
        else { throw RatingScaleError(lowest: lowest, highest: highest) }
        self.init(unchecked: lowest, highest)
    }

    package var points: ClosedRange<Int> { lowest...highest }
}

package struct RatingScaleError: Error, Explained, Equatable, CustomStringConvertible {
    package let lowest: Int
    package let highest: Int

    package var description: String { explanation.text }

    package var explanation: Message {
        "A scale from \(lowest) to \(highest) is not valid; use whole numbers of at most six digits with 2 to "
            + "\(RatingScale.sizes.upperBound) points, for example 1 to 5."
    }
}
