package import CoreAlgorithms

/// UTF-8 texts stored back to back. The layout is that of a table column, so columns convert without copying.
package struct PackedTexts: Sendable {
    /// A view of each row's bytes, valid only inside `withCells`.
    package struct Cells {
        fileprivate let bytes: UnsafeRawBufferPointer
        fileprivate let offsets: UnsafeBufferPointer<Int>
        fileprivate let composer: CellComposer?

        /// A cell is valid only until another one is read.
        package subscript(row: Int) -> UnsafeRawBufferPointer {
            let range = offsets[row]..<offsets[row + 1]
            return composer?.cell(row, byteCount: range.count) ?? UnsafeRawBufferPointer(rebasing: bytes[range])
        }

        /// A cell whose neighbours will not be read.
        subscript(scattered row: Int) -> UnsafeRawBufferPointer {
            if let composer { composer.texts.prefetch(row) } else { bytes.prefetch(offsets[row]..<offsets[row + 1]) }
            return self[row]
        }
    }

    /// Empty if the texts are composed.
    private let bytes: [UInt8]
    private let composed: (any ComposedTexts)?
    private let offsets: [Int]
    private let validity: [Bool]

    /// - Parameters:
    ///   - offsets: Ascending offsets, such that row `i` is `bytes[offsets[i]..<offsets[i + 1]]`.
    ///   - validity: Whether each row has a text. May be empty if all do.
    package init(bytes: [UInt8], offsets: [Int], validity: [Bool]) {
        precondition(offsets.first == 0 && offsets.last == bytes.count, "offsets do not span the bytes")
        (self.bytes, composed, self.offsets, self.validity) = (bytes, nil, offsets, validity)
    }

    /// - Parameter offsets: Those that the texts would have if they were stored.
    package init(composing texts: any ComposedTexts, offsets: [Int], validity: [Bool]) {
        (bytes, composed, self.offsets, self.validity) = ([], texts, offsets, validity)
    }

    /// Copies rows that have a text from several sources.
    package init(copying rows: [(source: Int, row: Int)], from sources: [PackedTexts]) {
        var bytes: [UInt8] = []
        var offsets = [0]
        for (source, row) in rows {
            sources[source].withCells { bytes += $0[row] }
            offsets.append(bytes.count)
        }
        self.init(bytes: bytes, offsets: offsets, validity: [])
    }

    package var count: Int { offsets.count - 1 }

    func isValid(_ row: Int) -> Bool { validity.isEmpty || validity[row] }

    package func withCells<Result>(_ body: (Cells) -> Result) -> Result {
        bytes.withUnsafeBytes { bytes in
            offsets.withUnsafeBufferPointer { offsets in
                body(Cells(bytes: bytes, offsets: offsets, composer: composed.map(CellComposer.init)))
            }
        }
    }
}

extension PackedTexts: Codable {
    private struct Stored: Codable {
        let bytes: [UInt8]
        let offsets: [Int]
        let validity: [Bool]
    }

    package init(from decoder: any Decoder) throws {
        let stored = try Stored(from: decoder)
        self.init(bytes: stored.bytes, offsets: stored.offsets, validity: stored.validity)
    }

    package func encode(to encoder: any Encoder) throws {
        let bytes = composed == nil ? bytes : PackedTexts(copying: (0..<count).map { (0, $0) }, from: [self]).bytes
        try Stored(bytes: bytes, offsets: offsets, validity: validity).encode(to: encoder)
    }
}
