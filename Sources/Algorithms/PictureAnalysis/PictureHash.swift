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

    private static let side = 64
    private static let sampleCount = 32
    /// From low to high, without the mean.
    private static let frequencies: [(x: Int, y: Int)] = {
        func radius(_ pair: (x: Int, y: Int)) -> Int { pair.x * pair.x + pair.y * pair.y }
        let all = (1..<256).map { (x: $0 % 16, y: $0 / 16) }
        return Array(all.sorted { radius($0) < radius($1) }.prefix(UInt128.bitWidth))
    }()
    /// The stretches of one axis that the crops cover, and the horizontal and vertical one of each crop.
    private static let stretches = Window.crops.reduce(into: [SIMD2<Float>]()) { stretches, window in
        for stretch in [window.edges.evenHalf, window.edges.oddHalf] where !stretches.contains(stretch) {
            stretches.append(stretch)
        }
    }
    private static let stretchesOfCrops = Window.crops.map {
        (x: stretches.firstIndex(of: $0.edges.evenHalf)!, y: stretches.firstIndex(of: $0.edges.oddHalf)!)
    }
    /// For each stretch and pixel, its weight in 16 frequencies, once the stretch is resampled to `sampleCount` values.
    private static let weights = stretches.map { stretch in
        var weights = [SIMD16<Float>](repeating: .zero, count: side)
        for (target, source, weight) in Plane.overlaps(sampleCount, side, from: stretch[0], to: stretch[1]) {
            let angle = Float.pi * (Float(target) + 0.5) / Float(sampleCount)
            weights[source] += weight * SIMD16((0..<16).map { cosf(angle * Float($0)) })
        }
        return weights
    }
    /// Mirroring negates the odd horizontal frequencies, and flipping the odd vertical ones.
    private static let mirroredBits = bits { x, _ in x % 2 == 1 }
    private static let flippedBits = bits { _, y in y % 2 == 1 }

    private let crops: [UInt128]
    private let transposed: UInt128
    /// Whether much of the picture is a flat background.
    package let isPlain: Bool

    package init(_ picture: Picture) {
        let pixels = picture.grey.resampled((Self.side, Self.side)).standardised
        let rows = Self.weights.map { Self.rowSpectra(of: pixels, weights: $0) }
        let spectra = Self.stretchesOfCrops.map { Self.spectrum(ofRows: rows[$0.x], weights: Self.weights[$0.y]) }
        crops = spectra.map { spectrum in Self.bits { x, y in spectrum[16 * y + x] > 0 } }
        transposed = Self.bits { x, y in spectra[0][16 * x + y] > 0 }
        isPlain = picture.isPlain
    }

    var whole: UInt128 { crops[0] }

    /// The hash of each of `View.all`.
    var views: [UInt128] { View.all.map { self[$0] } }

    private subscript(view: View) -> UInt128 {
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

    /// Returns the horizontal frequencies of each row.
    private static func rowSpectra(of pixels: [Float], weights: [SIMD16<Float>]) -> [SIMD16<Float>] {
        (0..<side).map { y in
            var row = SIMD16<Float>.zero
            for x in 0..<side { row += weights[x] * pixels[y * side + x] }
            return row
        }
    }

    /// Returns 16 horizontal frequencies for each of 16 vertical ones.
    private static func spectrum(ofRows rows: [SIMD16<Float>], weights: [SIMD16<Float>]) -> [Float] {
        let lines = weights.withUnsafeBytes { weights in
            (0..<16).map { frequency in
                var line = SIMD16<Float>.zero
                for y in 0..<side {
                    line += rows[y] * weights.load(fromByteOffset: 4 * (16 * y + frequency), as: Float.self)
                }
                return line
            }
        }
        return lines.withUnsafeBytes { Array($0.bindMemory(to: Float.self)) }
    }

    private static func bits(where isSet: (_ x: Int, _ y: Int) -> Bool) -> UInt128 {
        frequencies.reversed().reduce(0) { $0 &<< 1 | (isSet($1.x, $1.y) ? 1 : 0) }
    }
}
