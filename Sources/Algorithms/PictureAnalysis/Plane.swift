/// One channel of a picture, row by row, with levels from 0 to 255.
package struct Plane: Sendable {
    package typealias Size = (width: Int, height: Int)

    let size: Size
    package var values: [Float]
}

extension Plane {
    /// Resamples a window of a source. Each value is the mean of the area that it covers.
    ///
    /// - Parameter addRow: Adds a row of the source, times a weight, to `source.width` sums.
    package init(
        _ size: Size, from source: Size, window: Window = .whole,
        addRow: (_ row: Int, _ weight: Float, _ sums: UnsafeMutablePointer<Float>) -> Void
    ) {
        let columns = Self.overlaps(size.width, source.width, from: window.edges[0], to: window.edges[2])
        let rows = Self.overlaps(size.height, source.height, from: window.edges[1], to: window.edges[3])
        let sums = UnsafeMutablePointer<Float>.allocate(capacity: source.width)
        defer { sums.deallocate() }
        sums.initialize(repeating: 0, count: source.width)
        self.init(size: size, values: [Float](repeating: 0, count: size.width * size.height))
        values.withUnsafeMutableBufferPointer { values in
            for (index, row) in rows.enumerated() {
                addRow(row.source, row.weight, sums)
                guard index == rows.count - 1 || rows[index + 1].target != row.target else { continue }
                let line = values.baseAddress! + row.target * size.width
                for column in columns { line[column.target] += sums[column.source] * column.weight }
                sums.update(repeating: 0, count: source.width)
            }
        }
    }

    /// Which source pixels make up each target pixel along one axis, and by what share.
    static func overlaps(
        _ targets: Int, _ sources: Int, from start: Float, to end: Float
    ) -> [(target: Int, source: Int, weight: Float)] {
        let step = Double(end - start) * Double(sources) / Double(targets)
        var overlaps: [(target: Int, source: Int, weight: Float)] = []
        overlaps.reserveCapacity(targets + sources)
        for target in 0..<targets {
            let low = Double(start) * Double(sources) + Double(target) * step
            for source in Int(low)..<min(sources, Int(low + step) + 1) {
                let length = min(low + step, Double(source + 1)) - max(low, Double(source))
                if length > 0 { overlaps.append((target, source, Float(length / step))) }
            }
        }
        return overlaps
    }

    func resampled(_ target: Size, window: Window = .whole) -> Plane {
        values.withUnsafeBufferPointer { [width = size.width] values in
            Plane(target, from: size, window: window) { row, weight, sums in
                let line = values.baseAddress! + row * width
                for x in 0..<width { sums[x] += line[x] * weight }
            }
        }
    }

    /// The values with a mean of 0 and a deviation of 1, which brightness and contrast do not change.
    var standardised: [Float] {
        let mean = values.reduce(0, +) / Float(values.count)
        let variance = values.reduce(0) { $0 + ($1 - mean) * ($1 - mean) } / Float(values.count)
        let scale = 1 / max(variance.squareRoot(), 1e-6)
        return values.map { ($0 - mean) * scale }
    }

    /// Whether all levels are within 1 % of each other. A fixed tolerance would miss the content of dark scans.
    var isUniform: Bool {
        let tolerance = max(0.001, abs(values[0]) / 100)
        return values.allSatisfy { abs($0 - values[0]) <= tolerance }
    }
}
