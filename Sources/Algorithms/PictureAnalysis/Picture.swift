/// A decoded picture, reduced to the size at which it is compared.
package struct Picture: Sendable {
    /// Red, green and blue.
    let colours: [Plane]
    let grey: Plane
    let originalSize: Plane.Size

    /// The size of the planes for a picture of the given size.
    package static func reduced(_ size: Plane.Size) -> Plane.Size { (min(size.width, 192), min(size.height, 192)) }

    /// - Parameters:
    ///   - colours: Red, green and blue.
    ///   - opacity: What is transparent becomes white, or black if nothing would be left to see.
    package init(colours: [Plane], opacity: Plane? = nil, originalSize: Plane.Size) {
        func flattened(onto background: Float) -> [Plane] {
            guard let opacity else { return colours }
            return colours.map { plane in
                let values = zip(plane.values, opacity.values).map { background + ($0 - background) * $1 / 255 }
                return Plane(size: plane.size, values: values)
            }
        }
        let onWhite = flattened(onto: 255)
        self.colours = onWhite.allSatisfy(\.isUniform) ? flattened(onto: 0) : onWhite
        self.originalSize = originalSize
        let (red, green, blue) = (self.colours[0].values, self.colours[1].values, self.colours[2].values)
        let levels = red.indices.map { (SIMD3(red[$0], green[$0], blue[$0]) * SIMD3(0.299, 0.587, 0.114)).sum() }
        grey = Plane(size: colours[0].size, values: levels)
    }

    package var pixelCount: Int { originalSize.width * originalSize.height }

    package var isBlank: Bool { colours.allSatisfy(\.isUniform) }

    /// The deviation of the grey levels within the cells of an 8 × 8 grid, relative to that of the whole picture.
    var detail: Float {
        let cells = Plane(size: grey.size, values: grey.standardised).resampled((8, 8)).values
        return max(0, 1 - cells.reduce(0) { $0 + $1 * $1 } / Float(cells.count)).squareRoot()
    }

    /// Whether a third of the picture has about the same level, as the background of a digit, page or chart does.
    var isPlain: Bool {
        var counts = [Int](repeating: 0, count: 64)
        for value in grey.values { counts[min(63, max(0, Int(value) / 4))] += 1 }
        return zip(counts, counts.dropFirst()).contains { 3 * ($0 + $1) > grey.values.count }
    }
}
