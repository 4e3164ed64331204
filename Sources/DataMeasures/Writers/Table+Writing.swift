internal import Foundation
package import TableIO

extension Table {
    private static let maxClasses = 100_000

    package var csv: [UInt8] {
        var bytes: [UInt8] = []
        let delimiter = UInt8(ascii: separator == UInt8(ascii: ";") ? ";" : ",")
        func append(_ cells: [String?]) {
            for (index, cell) in cells.enumerated() {
                if index > 0 { bytes.append(delimiter) }
                if var cell { cell.withUTF8 { bytes.appendCSVField(UnsafeRawBufferPointer($0)) } }
            }
            bytes.append(UInt8(ascii: "\n"))
        }
        append(columns.map(\.name))
        for row in 0..<rowCount { append(columns.map { $0.text(row) }) }
        return bytes
    }

    /// Writes the columns as they were read. Media and the names of Hugging Face classes are restored.
    package func writeParquet(to path: String, classLabels: ClassLabels?) throws {
        let media = columns.filter { $0.name.hasSuffix(".bytes") }.map { String($0.name.dropLast(".bytes".count)) }
            .filter { self[$0 + ".path"] != nil }
        var features: [String: Any] = [:]
        let fields = columns.compactMap { column -> ParquetField? in
            if let name = media.first(where: { [$0 + ".bytes", $0 + ".path"].contains(column.name) }) {
                return column.name == name + ".bytes" ? ParquetField(name: name, type: .audio) : nil
            }
            switch column.storage {
            case .utf8: return ParquetField(name: column.name, type: .utf8)
            case .binary: return ParquetField(name: column.name, type: .binary)
            case .float64: return ParquetField(name: column.name, type: .float64)
            case .bool: return ParquetField(name: column.name, type: .bool)
            case .int64:
                let numbers = Column(name: column.name, storage: .int64(Array(0..<Int64(Self.maxClasses))))
                if let names = classLabels?.applied(to: numbers), names.isUTF8 {
                    features[column.name] = ["_type": "ClassLabel", "names": (0..<names.count).compactMap(names.text)]
                }
                return ParquetField(name: column.name, type: .int64)
            }
        }
        let info = try JSONSerialization.data(withJSONObject: ["info": ["features": features]], options: .sortedKeys)
        let writer = try ParquetWriter(
            path: path, schema: fields,
            metadata: features.isEmpty ? [:] : ["huggingface": String(decoding: info, as: UTF8.self)])
        try writer.write(self)
        try writer.close()
    }
}
