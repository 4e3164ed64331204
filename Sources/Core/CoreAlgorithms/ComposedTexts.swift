/// Texts that are not stored, but put together from other texts whenever they are read.
package protocol ComposedTexts: Sendable {
    /// - Parameter cell: Exactly as long as the row's text, which is not empty.
    func write(_ row: Int, to cell: UnsafeMutableRawBufferPointer)

    /// Announces that a row will be read without those around it.
    func prefetch(_ row: Int)
}

/// Reads composed texts one at a time, into a buffer that it reuses.
package final class CellComposer {
    package let texts: any ComposedTexts
    private var buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1024, alignment: 1)
    private var bufferedRow: Int?

    package init(_ texts: any ComposedTexts) { self.texts = texts }

    deinit { buffer.deallocate() }

    /// The text of a row, which is valid until another row is read.
    package func cell(_ row: Int, byteCount: Int) -> UnsafeRawBufferPointer {
        if byteCount > buffer.count {
            buffer.deallocate()
            buffer = .allocate(byteCount: byteCount, alignment: 1)
        }
        let cell = UnsafeMutableRawBufferPointer(rebasing: buffer[..<byteCount])
        if byteCount > 0, row != bufferedRow { texts.write(row, to: cell) }
        bufferedRow = row
        return UnsafeRawBufferPointer(cell)
    }
}
