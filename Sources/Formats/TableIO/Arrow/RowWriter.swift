internal import CArrow
internal import Glibc
internal import QuorumCore

/// Encodes nested rows as Parquet or as an Arrow IPC stream, and passes the bytes to a closure.
///
/// Append one value to each of `columns`, then call `endRow()`. The writer buffers about 8 MiB of rows, which become
/// one row group or record batch. Its methods throw the closure's error, or else a `TableError`.
package final class RowWriter {
    package enum Encoding: Sendable {
        case parquet, arrowStream
    }

    /// Identifies the field that a value is appended to.
    package struct Node: Sendable {
        fileprivate let index: Int
        /// A struct's members, or a list's element.
        package let children: [Node]
    }

    package let columns: [Node]
    private let path: String
    private let sink: Sink
    private var handle: OpaquePointer?

    /// - Parameter path: Names the output in errors.
    package init(
        _ encoding: Encoding, path: String, fields: [RowField], metadata: [String: String],
        write: @escaping (UnsafeRawBufferPointer) throws -> Void
    ) throws {
        let schema = FlatSchema()
        defer { withExtendedLifetime(schema) {} }
        columns = fields.map(schema.add)
        self.path = path
        sink = Sink(write)
        let pairs = metadata.sorted { $0.key < $1.key }.map {
            quorum_metadata(key: schema.copy($0.key), value: schema.copy($0.value))
        }
        let message = quorum_row_writer_create(
            sink.callback, encoding == .parquet, schema.nodes, schema.nodes.count, pairs, pairs.count, &handle)
        try check(message)
    }

    deinit {
        if let handle { quorum_row_writer_free(handle) }
    }

    package func appendNull(to node: Node) { quorum_row_writer_append_null(handle, node.index) }

    package func append(_ value: Int64, to node: Node) { append(scalar: value, quorum_node_int64, to: node) }

    package func append(_ value: Double, to node: Node) { append(scalar: value, quorum_node_float64, to: node) }

    package func append(_ value: Bool, to node: Node) { append(scalar: value, quorum_node_bool, to: node) }

    package func append(_ value: String, to node: Node) {
        var value = value
        value.withUTF8 { quorum_row_writer_append(handle, node.index, quorum_node_utf8, $0.baseAddress, $0.count) }
    }

    package func append(binary bytes: [UInt8], to node: Node) {
        quorum_row_writer_append(handle, node.index, quorum_node_binary, bytes, bytes.count)
    }

    /// Appends all the numbers that `bytes` holds.
    package func append(float16 bytes: UnsafeRawBufferPointer, to node: Node) {
        quorum_row_writer_append(handle, node.index, quorum_node_float16, bytes.baseAddress, bytes.count / 2)
    }

    /// Appends all the numbers that `bytes` holds.
    package func append(float32 bytes: UnsafeRawBufferPointer, to node: Node) {
        quorum_row_writer_append(handle, node.index, quorum_node_float32, bytes.baseAddress, bytes.count / 4)
    }

    /// Appends a list that consists of the next `count` values of the node's child.
    package func appendList(count: Int, to node: Node) {
        quorum_row_writer_append(handle, node.index, quorum_node_list, nil, count)
    }

    /// Appends a struct that consists of the next value of each of the node's children.
    package func appendStruct(to node: Node) {
        quorum_row_writer_append(handle, node.index, quorum_node_struct, nil, 0)
    }

    /// Also fails if a value of the row did not have its field's type.
    package func endRow() throws { try check(quorum_row_writer_end_row(handle)) }

    /// Writes the buffered rows and the end of the file.
    package func finish() throws { try check(quorum_row_writer_finish(handle)) }

    private func append(scalar: some BitwiseCopyable, _ type: quorum_node_type, to node: Node) {
        withUnsafeBytes(of: scalar) { quorum_row_writer_append(handle, node.index, type, $0.baseAddress, 1) }
    }

    private func check(_ message: UnsafeMutablePointer<CChar>?) throws {
        guard let message else { return }
        let reason = takeMessage(message)
        throw sink.failure ?? TableError(.unwritable, path, "cannot be written: \(reason)")
    }
}

/// Fields in the form that CArrow takes: the tree flattened in preorder. Owns their C strings.
private final class FlatSchema {
    private(set) var nodes: [quorum_node] = []
    private var strings: [UnsafeMutablePointer<CChar>] = []

    deinit {
        for string in strings { free(string) }
    }

    func add(_ field: RowField) -> RowWriter.Node {
        let index = nodes.count
        let node = quorum_node(
            name: copy(field.name), type: field.code, child_count: field.children.count,
            extension_name: field.extensionType.map { copy($0.name) },
            extension_metadata: field.extensionType.map { copy($0.metadata) })
        nodes.append(node)
        return RowWriter.Node(index: index, children: field.children.map(add))
    }

    func copy(_ text: String) -> UnsafePointer<CChar> {
        let string = strdup(text)!
        strings.append(string)
        return UnsafePointer(string)
    }
}

/// Lets C call a throwing closure, and keeps its error.
private final class Sink {
    private let write: (UnsafeRawBufferPointer) throws -> Void
    private(set) var failure: (any Error)?

    init(_ write: @escaping (UnsafeRawBufferPointer) throws -> Void) {
        self.write = write
    }

    var callback: quorum_sink {
        quorum_sink(context: Unmanaged.passUnretained(self).toOpaque()) { context, bytes, count in
            let sink = Unmanaged<Sink>.fromOpaque(context!).takeUnretainedValue()
            do {
                try sink.write(UnsafeRawBufferPointer(start: bytes, count: count))
                return true
            } catch {
                sink.failure = error
                return false
            }
        }
    }
}
