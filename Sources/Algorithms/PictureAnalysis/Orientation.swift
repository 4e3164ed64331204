/// One of the eight ways to turn or mirror a picture. Transposing comes first.
struct Orientation: OptionSet {
    static let mirrored = Orientation(rawValue: 1)
    /// Top and bottom change places.
    static let flipped = Orientation(rawValue: 2)
    /// Rows become columns.
    static let transposed = Orientation(rawValue: 4)

    let rawValue: UInt8
}

extension Picture {
    /// The picture as it was before it was given the orientation.
    func undoing(_ orientation: Orientation) -> Picture {
        guard !orientation.isEmpty else { return self }
        var (planes, size) = (colours, originalSize)
        if orientation.contains(.mirrored) { planes = planes.map(\.mirrored) }
        if orientation.contains(.flipped) { planes = planes.map(\.flipped) }
        if orientation.contains(.transposed) { (planes, size) = (planes.map(\.transposed), (size.height, size.width)) }
        return Picture(colours: planes, originalSize: size)
    }
}

extension Plane {
    var transposed: Plane {
        let columns = (0..<size.width).flatMap { x in (0..<size.height).map { values[$0 * size.width + x] } }
        return Plane(size: (size.height, size.width), values: columns)
    }

    fileprivate var mirrored: Plane {
        var plane = self
        for row in 0..<size.height { plane.values[row * size.width..<(row + 1) * size.width].reverse() }
        return plane
    }

    fileprivate var flipped: Plane { Plane(size: size, values: values.reversed()).mirrored }
}
