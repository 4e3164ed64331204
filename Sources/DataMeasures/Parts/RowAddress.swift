internal import DatasetReader
internal import MapReduce

/// Identifies a row in every task of a job. Addresses are ordered like the rows of the dataset.
struct RowAddress: Hashable, Comparable, Codable, BitwiseCopyable, Sendable {
    /// An index into the splits; one more than the last for the reference.
    let table: Int
    /// The index among all rows of that table.
    let ordinal: Int

    static func < (a: RowAddress, b: RowAddress) -> Bool { (a.table, a.ordinal) < (b.table, b.ordinal) }
}

extension MeasuredData {
    func address(_ table: Int, row: Int) -> RowAddress {
        RowAddress(table: table, ordinal: input[table: table].ordinal(row))
    }

    /// The row with an address, or nil if another part has it.
    func row(at address: RowAddress) -> Int? { input[table: address.table].row(withOrdinal: address.ordinal) }
}

extension PartitionedData {
    /// Computes a value for each of a few rows, such as the examples of a finding. This takes a pass over the data.
    func lookUp<Value: Codable>(
        _ name: String, _ addresses: [RowAddress],
        _ value: @escaping (MeasuredData, _ table: Int, _ row: Int) -> Value
    ) throws -> [RowAddress: Value] {
        guard !addresses.isEmpty else { return [:] }
        return try parts.reduce(name) { part in
            var values: [RowAddress: Single<Value>] = [:]
            for address in addresses {
                if let row = part.row(at: address) { values[address] = Single(value(part, address.table, row)) }
            }
            return values
        }.get().mapValues(\.value)
    }

    /// Describes a few rows for a report.
    func describe(_ name: String, _ addresses: [RowAddress]) throws -> [RowAddress: RowDescription] {
        try lookUp(name, addresses) { RowDescription($0, table: $1, row: $2) }
    }
}
