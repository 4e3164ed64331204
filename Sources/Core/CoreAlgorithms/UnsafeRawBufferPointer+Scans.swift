internal import CByteScans

extension UnsafeRawBufferPointer {
    /// The number of Unicode scalars, if this is UTF-8.
    package var scalarCount: Int { scan_scalar_count(baseAddress, count) }

    package var asciiLetterCount: Int { scan_ascii_letter_count(baseAddress, count) }
}
