/// How a picture differs from a supposed copy, once the copy is laid over it.
struct PixelDifference {
    /// The root mean square and the largest difference of the grey levels, in standard deviations of the picture.
    let typical: Float
    let largest: Float
    /// The largest difference in the mean colour of a region, in levels.
    let colour: Float

    private static let steps: [Float] = [0.016, 0.008, 0.008, 0.004, 0.004, 0.002, 0.001]
    /// A mean square that compression alone causes, so that a better fit would change nothing.
    private static let negligible: Float = 0.0004

    /// - Parameter isCoarse: Whether to compare at half the usual resolution.
    init(_ picture: Picture, _ copy: Picture, view: PictureHash.View, isCoarse: Bool = false) {
        let copy = copy.undoing(view.orientation)
        let shortest = [picture, copy].map { min($0.grey.size.width, $0.grey.size.height) }.min()!
        let side = max(8, min(48, shortest / 2) / (isCoarse ? 2 : 1))
        let target = copy.grey.resampled((side, side)).standardised
        func differences(_ window: Window) -> [Float] {
            let levels = picture.grey.resampled((side, side), window: window).standardised
            return levels.indices.map { abs(levels[$0] - target[$0]) }
        }
        let (window, meanSquare) = Self.fit(from: Window.crops[Int(view.crop)]) {
            differences($0).reduce(0) { $0 + $1 * $1 } / Float(target.count)
        }
        typical = meanSquare.squareRoot()
        largest = differences(window).max()!
        let regions = (side / 4, side / 4)
        colour = zip(picture.colours, copy.colours).flatMap { own, other in
            zip(own.resampled(regions, window: window).values, other.resampled(regions).values).map { abs($0 - $1) }
        }.max()!
    }

    /// Moves one edge at a time, in ever smaller steps, where that lowers the cost.
    private static func fit(from start: Window, cost: (Window) -> Float) -> (Window, Float) {
        var best = (window: start, cost: cost(start))
        for step in steps where best.cost > negligible {
            for edge in 0..<4 {
                for move in [step, -step] {
                    var window = best.window
                    window.edges[edge] = min(1, max(0, window.edges[edge] + move))
                    guard window.edges != best.window.edges, case let cost = cost(window), cost < best.cost else {
                        continue
                    }
                    best = (window, cost)
                    break
                }
            }
        }
        return best
    }
}
