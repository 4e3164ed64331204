internal import Glibc

extension String {
    /// Whether the string contains U+0000, which PostgreSQL cannot store.
    package var containsNUL: Bool {
        utf8.withContiguousStorageIfAvailable { !$0.isEmpty && memchr($0.baseAddress!, 0, $0.count) != nil }
            ?? utf8.contains(0)
    }
}
