import Crypto
import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore

/// A strong ETag (RFC 9110, section 8.8.3).
struct EntityTag: Sendable, Equatable {
    private static let digestLength = 32
    private static let contentEncodings = ["gzip", "br", "zstd", "deflate"]

    /// The header value, including its quotation marks.
    let text: String

    /// - Parameter state: A string that identifies the resource's state and is valid in a header.
    init(_ state: String) {
        text = "\"\(state)\""
    }

    /// Creates a tag by hashing the JSON form of a value.
    init(of state: some Encodable) throws {
        self.init(digesting: try JSONEncoder.api.encode(state))
    }

    init(digesting state: some DataProtocol) {
        self.init(String(SHA256.hash(data: state).hexadecimal.prefix(Self.digestLength)))
    }

    /// Checks that an update is based on the state that this tag identifies.
    ///
    /// - Throws: `Problem`: 428 if `If-Match` is missing, 412 if it does not match.
    func checkIfMatch(in request: Request) throws {
        guard let condition = request.headers[.ifMatch], !condition.isEmpty else {
            throw Problem(
                HTTPResponse.Status(code: 428, reasonPhrase: "Precondition Required"),
                "This update needs an If-Match header; send the ETag from your last read.")
        }
        guard isListed(in: condition) else { throw Problem.stale }
    }

    /// - Parameter condition: The value of `If-Match` or `If-None-Match`: comma-separated tags, or `*` for any.
    func isListed(in condition: String) -> Bool {
        condition.split(separator: ",").map { $0.trimming(while: { $0 == " " || $0 == "\t" }) }
            .contains { $0 == "*" || isEquivalent(to: $0) }
    }

    /// Whether `tag` is this tag, possibly altered by a compressing proxy. nginx marks it as weak, Apache and Caddy
    /// append `-gzip`, and others append `;gzip` or `--gzip`.
    private func isEquivalent(to tag: Substring) -> Bool {
        let tag = tag.hasPrefix("W/") ? tag.dropFirst(2) : tag
        let withoutClosingQuote = text.dropLast()
        guard tag.hasPrefix(withoutClosingQuote), tag.hasSuffix("\"") else { return false }
        let suffix = tag.dropFirst(withoutClosingQuote.count).dropLast()
        return suffix.isEmpty
            || ["-", ";", "--"].contains { separator in Self.contentEncodings.contains { suffix == separator + $0 } }
    }
}

extension Problem {
    static let stale = Problem(
        .preconditionFailed, "Someone else changed this in the meantime; read it again and reapply your change.")
}

extension Substring {
    fileprivate func trimming(while isBlank: (Character) -> Bool) -> Substring {
        var rest = drop(while: isBlank)
        while let last = rest.last, isBlank(last) { rest.removeLast() }
        return rest
    }
}
