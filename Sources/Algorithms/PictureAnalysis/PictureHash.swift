internal import Glibc

/// The signs of a picture's 128 lowest cosine frequencies, for each of `Window.crops`.
package struct PictureHash: Sendable {
    /// How a copy is made from a picture: by one of `Window.crops`, and then by mirroring or turning.
    struct View {
        /// Every crop, also mirrored, and the whole picture in its other orientations. A phone stores a photograph as
        /// the sensor saw it, and programs that copy it apply its EXIF orientation or drop it.
        static let all =
            Window.crops.indices.flatMap { crop in [[], .mirrored].map { View(crop: UInt8(crop), orientation: $0) } }
            + (2..<8).map { View(crop: 0, orientation: Orientation(rawValue: $0)) }

        let crop: UInt8
        let orientation: Orientation
    }

    /// The most bits in which a copy differs. Unrelated photographs differ in about 64.
    static let maxDistance = 30

    private static let side = 32
    /// From low to high, without the mean.
    private static let frequencies: [(x: Int, y: Int)] = {
        func radius(_ pair: (x: Int, y: Int)) -> Int { pair.x * pair.x + pair.y * pair.y }
        let all = (1..<256).map { (x: $0 % 16, y: $0 / 16) }
        return Array(all.sorted { radius($0) < radius($1) }.prefix(UInt128.bitWidth))
    }()
    /// For each pixel, the cosines of 16 frequencies.
    private static let cosines = (0..<side).map { pixel in
        let angle = Float.pi * (Float(pixel) + 0.5) / Float(side)
        return SIMD16((0..<16).map { cosf(angle * Float($0)) })
    }
    /// Mirroring negates the odd horizontal frequencies, and flipping the odd vertical ones.
    private static let mirroredBits = bits { x, _ in x % 2 == 1 }
    private static let flippedBits = bits { _, y in y % 2 == 1 }

    private let crops: [UInt128]
    private let transposed: UInt128
    /// Whether much of the picture is a flat background.
    package let isPlain: Bool

    package init(_ picture: Picture) {
        let grey = picture.grey.resampled((2 * Self.side, 2 * Self.side))
        crops = Window.crops.map { Self.signs(grey.resampled((Self.side, Self.side), window: $0).standardised) }
        transposed = Self.signs(grey.resampled((Self.side, Self.side)).transposed.standardised)
        isPlain = picture.isPlain
    }

    var whole: UInt128 { crops[0] }

    subscript(view: View) -> UInt128 {
        let bits = view.orientation.contains(.transposed) ? transposed : crops[Int(view.crop)]
        return bits ^ (view.orientation.contains(.mirrored) ? Self.mirroredBits : 0)
            ^ (view.orientation.contains(.flipped) ? Self.flippedBits : 0)
    }

    /// The share of equal bits where either is cropped, mirrored or turned to fit best, or nil if they are unlike.
    package func similarity(to other: PictureHash) -> Double? {
        let distance = min(distance(to: other), other.distance(to: self))
        return distance <= Self.maxDistance ? 1 - Double(distance) / Double(UInt128.bitWidth) : nil
    }

    private func distance(to copy: PictureHash) -> Int {
        View.all.reduce(.max) { min($0, (self[$1] ^ copy.whole).nonzeroBitCount) }
    }

    private static func signs(_ pixels: [Float]) -> UInt128 {
        let cosines = cosines
        var spectrum = [SIMD16<Float>](repeating: .zero, count: 16)
        for y in 0..<side {
            var row = SIMD16<Float>.zero
            for x in 0..<side { row += cosines[x] * pixels[y * side + x] }
            for frequency in 0..<16 { spectrum[frequency] += row * cosines[y][frequency] }
        }
        return bits { x, y in spectrum[y][x] > 0 }
    }

    private static func bits(where isSet: (_ x: Int, _ y: Int) -> Bool) -> UInt128 {
        frequencies.reversed().reduce(0) { $0 << 1 | (isSet($1.x, $1.y) ? 1 : 0) }
    }
}
