internal import Glibc

/// A short file of figures in `/proc` or `/sys`. One that cannot be read has no lines.
package struct KernelFile {
    package let lines: [Substring]

    package init(_ path: String) {
        lines = withUnsafeTemporaryAllocation(byteCount: 16384, alignment: 8) { buffer in
            let file = open(path, O_RDONLY | O_CLOEXEC)
            guard file >= 0 else { return [] }
            defer { close(file) }
            let count = max(0, read(file, buffer.baseAddress, buffer.count))
            return String(decoding: buffer[..<count], as: UTF8.self).split(separator: "\n")
        }
    }

    /// The content, if that is one number.
    package var number: Int? { lines.first.flatMap { Int($0) } }

    /// The number on the line that starts with a name.
    package subscript(name: String) -> Int? {
        lines.first { $0.hasPrefix(name) }.flatMap { Int($0.filter(\.isNumber)) }
    }
}
