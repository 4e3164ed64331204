internal import QuorumCore

/// Hugging Face `ClassLabel` features: labels stored as integers, with their names in the file's metadata.
package struct ClassLabels: Sendable {
    /// The label names of each column, indexed by value.
    private let names: [String: [String]]

    /// Parses the file's `huggingface` metadata. Returns nil if no column is a `ClassLabel`.
    init?(features: String) {
        guard case .object(let columns)? = JSONTree(features)?["info"]?["features"] else { return nil }
        // A sequence of labels nests its names under `feature`.
        names = columns.compactMapValues { column in
            (column["names"] ?? column["feature"]?["names"])?.elements?.compactMap(\.text)
        }.filter { !$0.value.isEmpty }
        if names.isEmpty { return nil }
    }

    /// The name of one label of a column, such as the tag of a token.
    package func name(of number: Int, in column: String) -> String? {
        names[column].flatMap { $0.indices.contains(number) ? $0[number] : nil }
    }

    /// The first number that stands for different classes in the two files.
    package func conflict(with other: ClassLabels) -> (column: String, number: Int, own: String, other: String)? {
        for (column, own) in names.sorted(by: { $0.key < $1.key }) {
            let others = other.names[column] ?? []
            // Names that only differ in spelling leave the numbers as they are.
            for (number, pair) in zip(own, others).enumerated()
            where pair.0 != pair.1 && (others.contains(pair.0) || own.contains(pair.1)) {
                return (column, number, pair.0, pair.1)
            }
        }
        return nil
    }

    /// Replaces label numbers with their names. `-1` means unlabeled and becomes null.
    package func applied(to column: Column) -> Column {
        guard let names = names[column.name] else { return column }
        func name(_ number: Int64) -> String? {
            names.indices.contains(Int(clamping: number)) ? names[Int(number)] : nil
        }
        let cells: [String?]
        switch column.storage {
        case .int64(let numbers): cells = numbers.indices.map { column.isNull($0) ? nil : name(numbers[$0]) }
        case .utf8(let lists):
            cells = (0..<lists.count).map { row in
                guard let numbers = column.isNull(row) ? nil : JSONTree(lists.string(row))?.elements else { return nil }
                return CanonicalAnswer.text(labels: numbers.compactMap { $0.integer.flatMap { name(Int64($0)) } })
            }
        default: return column
        }
        return Column(
            name: column.name, storage: .utf8(UTF8Column(cells.map { $0 ?? "" })), validity: cells.map { $0 != nil })
    }
}
