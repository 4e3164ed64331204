import FileHashing
import Foundation
import Testing

/// The expected digests are the examples of FIPS 180-2, appendix B.
final class FileSHA256Tests {
    private static let abc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
    private static let millionAs = "cdc76e5c9914fb9281a1c7e284d73e67f1809a48a497200e046d39ccc7112cd0"

    private let file = FileManager.default.temporaryDirectory.appending(path: "quorum-hash-\(UUID())")

    deinit { try? FileManager.default.removeItem(at: file) }

    @Test func hashesAFileLargerThanTheBuffer() throws {
        try Data(repeating: UInt8(ascii: "a"), count: 1_000_000).write(to: file)
        let digest = try FileSHA256(path: file.path)
        #expect(digest.hexadecimal == Self.millionAs)
        #expect(digest.byteCount == 1_000_000)
    }

    @Test(arguments: [0..<3, 4..<7, 8..<100] as [Range<Int64>])
    func hashesARangeUpToTheEndOfTheFile(range: Range<Int64>) throws {
        try Data("abc-abc-abc".utf8).write(to: file)
        let digest = try FileSHA256(path: file.path, range: range)
        #expect(digest.hexadecimal == Self.abc)
        #expect(digest.byteCount == 3)
    }

    @Test func throwsInsteadOfReturningAPartialDigest() throws {
        try Data(count: 1_000_000).write(to: file)
        var polls = 0
        #expect(throws: FileSHA256.Failure.cancelled) {
            try FileSHA256(path: file.path) {
                polls += 1
                return polls == 2
            }
        }
    }

    @Test func reportsWhyAFileIsUnreadable() {
        #expect(throws: FileSHA256.Failure.cannotOpen(errno: ENOENT)) { try FileSHA256(path: file.path) }
        #expect(throws: FileSHA256.Failure.cannotRead(errno: EISDIR)) { try FileSHA256(path: "/") }
    }
}
