internal import Foundation

/// Inputs that hold their own target in one fixed place: at their start, at their end, or after one word.
///
/// A passage may well hold the answer to its question, and a list of options holds the right one. But there the
/// target is in a different place each time, or other rows' targets are in that place as often.
package struct EchoedTargets: Sendable {
    package enum Place: Hashable, Sendable {
        case start, end
        case after(String)
    }

    /// The share of the inputs with their target that must have it in the same place.
    private static let minConcentration = 0.8
    private static let minRows = 10

    package let place: Place
    package let rows: [Int]

    /// - Parameter inputs: In random order.
    package init?(inputs: [[UInt8]], targets: [[UInt8]]) {
        let places = zip(inputs, targets).map { Self.places(of: $1, in: $0) }
        let holding = places.count { $0 != nil }
        let counts = Dictionary(places.flatMap { $0 ?? [] }.map { ($0, 1) }, uniquingKeysWith: +)
        guard let (place, count) = counts.max(by: { ($0.value, "\($0.key)") < ($1.value, "\($1.key)") }),
            count >= Self.minRows, Double(count) >= Self.minConcentration * Double(holding)
        else { return nil }
        let pairs = zip(inputs.indices, inputs.indices.dropFirst()).filter { targets[$0] != targets[$1] }
        let foreign = pairs.count { Self.places(of: targets[$1], in: inputs[$0])?.contains(place) == true }
        guard 5 * foreign * inputs.count < count * pairs.count else { return nil }
        (self.place, rows) = (place, places.indices.filter { places[$0]?.contains(place) == true })
    }

    /// Nil unless the input has the target as whole words. An input that is little else is a task of correcting.
    private static func places(of target: [UInt8], in input: [UInt8]) -> Set<Place>? {
        guard !target.isEmpty, input.count >= target.count + 10 else { return nil }
        func isWordByte(_ byte: UInt8) -> Bool { isalnum(Int32(byte)) != 0 || byte == UInt8(ascii: "_") }
        var places: Set<Place>?
        for start in 0...input.count - target.count where input[start] == target[0] {
            let (before, after) = (input[..<start], input[(start + target.count)...])
            guard input[start...].starts(with: target), before.last.map(isWordByte) != true,
                after.first.map(isWordByte) != true
            else { continue }
            places = places ?? []
            if before.count <= 1 { places!.insert(.start) }
            if after.count <= 1 { places!.insert(.end) }
            if let word = before.suffix(24).split(whereSeparator: { $0 <= 0x20 }).last {
                places!.insert(.after(String(decoding: word, as: UTF8.self)))
            }
        }
        return places
    }
}
