/// The rows of a query result as plain bytes, which a caller can set aside and have decoded again.
///
/// The layout is private to the running process. Each value is a tag, followed by eight bytes for a number, or by the
/// length and the UTF-8 bytes of a text.
package struct PackedRows: Sendable {
    package let bytes: [UInt8]

    /// - Parameter bytes: The unchanged `bytes` of another instance.
    package init(bytes: [UInt8]) { self.bytes = bytes }

    /// Decodes each row as one value, which must be what the query selected.
    func decodeAll<Value: RowDecodable>(_ type: Value.Type = Value.self) throws(StoreError) -> [Value] {
        let width = Value.columnCount
        let columns = UnsafeMutablePointer<PackedValue>.allocate(capacity: width)
        defer { columns.deallocate() }
        return try bytes.withUnsafeBufferPointer { (bytes) throws(StoreError) in
            guard var next = UnsafeRawPointer(bytes.baseAddress) else { return [] }
            let end = next + bytes.count
            var values: [Value] = []
            while next < end {
                for column in 0..<width {
                    columns[column] = PackedValue(start: next)
                    next += columns[column].length
                }
                values.append(try Row.packed(columns, width: width).decode())
            }
            return values
        }
    }
}

/// The address of one value within `PackedRows`.
struct PackedValue {
    fileprivate enum Tag: UInt8 {
        case null, integer, real, text
    }

    /// The size of a tag with its number or with the length of its text.
    fileprivate static let headerLength = 9

    fileprivate let start: UnsafeRawPointer

    var isNull: Bool { tag == .null }

    var value: SQLValue {
        switch tag {
        case .null: .null
        case .integer: .integer(word)
        case .real: .real(Double(bitPattern: UInt64(bitPattern: word)))
        case .text:
            .text(
                String(
                    decoding: UnsafeRawBufferPointer(start: start + Self.headerLength, count: Int(word)), as: UTF8.self)
            )
        }
    }

    fileprivate var length: Int {
        switch tag {
        case .null: 1
        case .integer, .real: Self.headerLength
        case .text: Self.headerLength + Int(word)
        }
    }

    private var tag: Tag { start.load(as: Tag.self) }
    private var word: Int64 { start.loadUnaligned(fromByteOffset: 1, as: Int64.self) }
}

extension Connection {
    /// Like `all`, but returns the rows as bytes.
    func fetchPacked(_ sql: String, _ arguments: any SQLConvertible...) throws(StoreError) -> PackedRows {
        var packer = Packer()
        try forEachRow(sql, arguments) { row in
            for value in row.values { packer.append(value) }
        }
        return PackedRows(bytes: packer.bytes)
    }
}

/// Collects the bytes of `PackedRows`. Appending to an array would check its capacity and its owners for each field.
private struct Packer: ~Copyable {
    private var buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 1)
    private var count = 0

    deinit { buffer.deallocate() }

    var bytes: [UInt8] { Array(UnsafeRawBufferPointer(rebasing: buffer[..<count])) }

    mutating func append(_ value: consuming SQLValue) {
        switch value {
        case .null: reserve(1).storeBytes(of: .null, as: PackedValue.Tag.self)
        case .integer(let number): append(.integer, number)
        case .real(let number): append(.real, Int64(bitPattern: number.bitPattern))
        case .text(var text):
            text.withUTF8 { utf8 in
                append(.text, Int64(utf8.count))
                if let start = utf8.baseAddress { reserve(utf8.count).copyMemory(from: start, byteCount: utf8.count) }
            }
        }
    }

    private mutating func append(_ tag: PackedValue.Tag, _ word: Int64) {
        let header = reserve(PackedValue.headerLength)
        header.storeBytes(of: tag, as: PackedValue.Tag.self)
        header.storeBytes(of: word, toByteOffset: 1, as: Int64.self)
    }

    /// Adds `length` bytes at the end, and returns their address.
    private mutating func reserve(_ length: Int) -> UnsafeMutableRawPointer {
        if count + length > buffer.count { grow(to: 2 * (count + length)) }
        defer { count += length }
        return buffer.baseAddress! + count
    }

    private mutating func grow(to capacity: Int) {
        let larger = UnsafeMutableRawBufferPointer.allocate(byteCount: capacity, alignment: 1)
        larger.copyMemory(from: UnsafeRawBufferPointer(rebasing: buffer[..<count]))
        buffer.deallocate()
        buffer = larger
    }
}
