internal import CoreAlgorithms

/// UTF-8 texts stored back to back. The layout is that of a table column, so columns convert without copying.
package struct PackedTexts: Codable, Sendable {
    /// A view of each row's bytes, valid only inside `withCells`.
    package struct Cells {
        fileprivate let bytes: UnsafeRawBufferPointer
        fileprivate let offsets: UnsafeBufferPointer<Int>
        fileprivate var endings: Endings?

        /// If the texts have endings, a cell is valid only until the next one is read.
        package subscript(row: Int) -> UnsafeRawBufferPointer {
            let text = UnsafeRawBufferPointer(rebasing: bytes[offsets[row]..<offsets[row + 1]])
            return endings?.completing(text, row: row) ?? text
        }

        /// A cell whose neighbours will not be read.
        subscript(scattered row: Int) -> UnsafeRawBufferPointer {
            prefetch(row)
            endings?.cells.prefetch(row)
            return self[row]
        }

        private func prefetch(_ row: Int) { bytes.prefetch(offsets[row]..<offsets[row + 1]) }
    }

    /// Joins one text at a time with its ending.
    fileprivate final class Endings {
        let cells: Cells
        private var buffer = UnsafeMutableRawBufferPointer(start: nil, count: 0)

        init(_ cells: Cells) { self.cells = cells }

        deinit { buffer.deallocate() }

        func completing(_ text: UnsafeRawBufferPointer, row: Int) -> UnsafeRawBufferPointer {
            let ending = cells[row]
            guard !text.isEmpty, !ending.isEmpty else { return text.isEmpty ? ending : text }
            let count = text.count + 1 + ending.count
            if count > buffer.count {
                buffer.deallocate()
                buffer = .allocate(byteCount: count, alignment: 1)
            }
            buffer.copyMemory(from: text)
            buffer[text.count] = UInt8(ascii: "\n")
            UnsafeMutableRawBufferPointer(rebasing: buffer[(text.count + 1)...]).copyMemory(from: ending)
            return .init(rebasing: buffer[..<count])
        }
    }

    private let bytes: [UInt8]
    private let offsets: [Int]
    private let validity: [Bool]
    /// None or one, since a struct cannot hold an optional of itself.
    private var endings: [PackedTexts] = []

    /// - Parameters:
    ///   - offsets: Ascending offsets, such that row `i` is `bytes[offsets[i]..<offsets[i + 1]]`.
    ///   - validity: Whether each row has a text. May be empty if all do.
    package init(bytes: [UInt8], offsets: [Int], validity: [Bool]) {
        precondition(offsets.first == 0 && offsets.last == bytes.count, "offsets do not span the bytes")
        self.bytes = bytes
        self.offsets = offsets
        self.validity = validity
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

    /// Each text with that of `others` on a further line, without copying either. A row without any text is missing.
    package func followed(by others: PackedTexts) -> PackedTexts {
        precondition(endings.isEmpty && others.endings.isEmpty && count == others.count, "the texts cannot be paired")
        let validity = (0..<count).map { hasBytes($0) || others.hasBytes($0) }
        var joined = PackedTexts(bytes: bytes, offsets: offsets, validity: validity)
        joined.endings = [others]
        return joined
    }

    package var count: Int { offsets.count - 1 }

    private func hasBytes(_ row: Int) -> Bool { offsets[row] < offsets[row + 1] }

    func isValid(_ row: Int) -> Bool { validity.isEmpty || validity[row] }

    package func withCells<Result>(_ body: (Cells) -> Result) -> Result {
        bytes.withUnsafeBytes { bytes in
            offsets.withUnsafeBufferPointer { offsets in
                guard let endings = endings.first else { return body(Cells(bytes: bytes, offsets: offsets)) }
                return endings.withCells { body(Cells(bytes: bytes, offsets: offsets, endings: Endings($0))) }
            }
        }
    }
}
