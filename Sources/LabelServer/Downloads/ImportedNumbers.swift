import DatasetReader
import Exporter
import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The numbers and booleans among the cells that were imported from delimited files and sheets, and so stored as text.
/// A workbook needs their types, because a sheet does not add up text.
struct ImportedNumbers: Sendable {
    private static let pageSize = 4096

    private var sources: Set<SourceID> = []
    private var scan = TypedColumns.Scan()

    /// Converts nothing.
    init() {}

    /// Reads all imported cells, so that a column has one type in every download.
    init(of headers: [SourceHeader], in store: SourceStore) async throws {
        for header in headers where Source.isUntypedTable(named: header.filename) {
            sources.insert(header.source)
            var last: Int?
            repeat {
                let rows = try await store.metadata(of: header.source, after: last, limit: Self.pageSize)
                scan = try await blocking { [scan] in try Self.adding(rows.map(\.json), to: scan) }
                last = rows.last(ifFull: Self.pageSize)?.ordinal
            } while last != nil
        }
        scan.finish()
    }

    func typed(_ cell: JSONTree, in column: String, of source: SourceID) -> JSONTree {
        guard case .string(let text) = cell, sources.contains(source) else { return cell }
        return switch scan.value(of: text, in: column) {
        case .bool(let truth): .bool(truth)
        case .integer(let number): .number(String(number))
        case .real(let number): .number(String(number))
        case nil: cell
        }
    }

    private static func adding(_ rows: [String], to scan: TypedColumns.Scan) throws -> TypedColumns.Scan {
        var scan = scan
        for row in rows {
            for case (let name, .string(let cell)) in try JSONTree(parsing: Data(row.utf8)).members ?? [:] {
                scan.add(cell, to: name)
            }
        }
        return scan
    }
}
