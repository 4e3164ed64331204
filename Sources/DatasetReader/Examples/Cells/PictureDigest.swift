internal import Crypto
internal import FileHashing
internal import Foundation
internal import Glibc
internal import QuorumCore

/// The text that stands for a picture in an example, such as `[picture 9f86d081884c7d659a2feaa0]`.
///
/// Pictures with the same bytes get the same text, whether they are files, embedded or in a data URL.
enum PictureDigest {
    /// Starts the text of a picture that is known only by its path or URL.
    static let unreadPrefix = Array("[named ".utf8)

    private static let digits = 24
    private static let maxPathLength = 4096

    static func text(of bytes: UnsafeRawBufferPointer) -> [UInt8] { text("[picture ", hexadecimal(bytes)) }

    /// - Parameters:
    ///   - location: A path, a URL, or the encoded picture.
    ///   - folder: Where a relative path starts from.
    static func text(at location: [UInt8], in folder: String) -> [UInt8] {
        if let bytes = decoded(location) { return bytes.withUnsafeBytes(text(of:)) }
        let name = String(decoding: location, as: UTF8.self)
        let path = name.hasPrefix("/") || name.contains("://") ? name : folder + name
        var status = stat()
        if location.count < maxPathLength, stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            let hash = try? FileSHA256(path: path)
        {
            return text("[picture ", hash.hexadecimal)
        }
        return text("[named picture ", Array(path.utf8).withUnsafeBytes(hexadecimal))
    }

    /// Whether the bytes start like a PNG, JPEG, GIF, WebP, TIFF or BMP file.
    static func isPicture(_ bytes: UnsafeRawBufferPointer) -> Bool {
        let signatures: [[UInt8]] = [
            [0x89, 0x50, 0x4E, 0x47], [0xFF, 0xD8, 0xFF], Array("GIF8".utf8), Array("II*\0".utf8), Array("MM\0*".utf8),
        ]
        return signatures.contains { bytes.starts(with: $0) } || bytes.dropFirst(8).starts(with: "WEBP".utf8)
            || bytes.starts(with: "BM".utf8) && bytes.dropFirst(6).starts(with: [0, 0, 0, 0])
    }

    /// The bytes of a data URL or of a picture in Base64, which may be followed by its name.
    static func decoded(_ location: [UInt8]) -> Data? {
        let isURL = location.starts(with: "data:".utf8)
        let start = isURL ? location.firstIndex(of: UInt8(ascii: ",")).map { $0 + 1 } ?? 0 : 0
        let encoded = location[start...].prefix { $0 != UInt8(ascii: " ") }
        guard isURL || Data(base64Encoded: Data(encoded.prefix(16)))?.withUnsafeBytes(isPicture) == true else {
            return nil
        }
        return Data(base64Encoded: Data(encoded))
    }

    private static func hexadecimal(_ bytes: UnsafeRawBufferPointer) -> String {
        var hash = SHA256()
        hash.update(bufferPointer: bytes)
        return Data(hash.finalize()).hexadecimal
    }

    private static func text(_ prefix: String, _ hexadecimal: String) -> [UInt8] {
        Array((prefix + hexadecimal.prefix(digits) + "]").utf8)
    }
}
