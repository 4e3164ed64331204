internal import FoundationEssentials
internal import QuorumCore

/// Encodes with sorted snake-case keys, so that equal values give equal bytes.
///
/// - Parameter subject: What is encoded, for error messages.
func sortedJSON(_ value: some Encodable, subject: String, isIndented: Bool = false) throws(ExportError) -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    if isIndented { encoder.outputFormatting.insert(.prettyPrinted) }
    encoder.keyEncodingStrategy = .convertToSnakeCase
    do {
        return Array(try encoder.encode(value))
    } catch {
        throw ExportError(
            .format, subject, "it could not be encoded: \(error)",
            remedy: "report this together with the version's name")
    }
}

/// Decodes JSON with snake-case keys.
func decodeJSON<Value: Decodable>(_ type: Value.Type, from json: some Sequence<UInt8>) throws -> Value {
    let decoder = JSONDecoder()
    decoder.keyDecodingStrategy = .convertFromSnakeCase
    return try decoder.decode(type, from: Data(json))
}
