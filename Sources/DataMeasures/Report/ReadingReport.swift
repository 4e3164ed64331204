internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// What was read, left out, rewritten and guessed. Every form of a report shows this one value.
struct ReadingReport: Equatable, Sendable {
    struct Role: Equatable, Sendable {
        /// The option that changes the role, whose name is the role's too.
        let option: OptionName
        let column: String
        let choice: ColumnRoles.Role.Choice
    }

    /// The account of a frozen version, or of tables in memory, has no sources.
    let account: ReadingAccount
    /// The number of cells, by column.
    let rewritten: [String: Int]
    let roles: [Role]

    /// The account of the files that belong to no subset of a collection.
    init(_ account: ReadingAccount) {
        self.account = account
        (rewritten, roles) = ([:], [])
    }

    init(_ data: PartitionedData) throws {
        account = data.outline.account
        roles = Self.roles(data.roles)
        guard data.outline.mayHaveRewrittenCells else {
            rewritten = [:]
            return
        }
        rewritten = try data.parts.reduce("reading.rewritten") { [threads = data.settings.threads] part in
            let columns = part.splits.flatMap { split in split.originals.keys.map { (split: split, name: $0) } }
            let counts = parallelMap(columns.count, threads: threads) {
                columns[$0].split.rewrittenCellCount(in: columns[$0].name)
            }
            return Dictionary(zip(columns.map(\.name), counts).filter { $1 > 0 }, uniquingKeysWith: +)
        }.get()
    }

    private static func roles(_ roles: ColumnRoles) -> [Role] {
        func parts(_ parts: [ExamplePart], given: [String]) -> [ColumnRoles.Role?] {
            var seen: Set<String> = []
            return (given + parts.map(\.source)).filter { seen.insert($0).inserted }.map { column in
                let isByValues = [.chat, .texts, .picture].contains(roles.schema.shape)
                return ColumnRoles.Role(column, given.contains(column) ? .given : isByValues ? .byValues : .byName)
            }
        }
        let all: [(OptionName, [ColumnRoles.Role?])] = [
            (.input, parts(roles.schema.input, given: roles.input)),
            (.target, parts(roles.schema.target, given: roles.target)),
            (.text, roles.schema.hasParts ? [] : [roles.text]), (.audio, [roles.audio]), (.label, [roles.label]),
            (.id, [roles.id] + roles.otherIDs), (.split, [roles.split]), (.group, roles.groups), (.time, [roles.time]),
            (.protected, roles.protected),
        ]
        return all.flatMap { option, found in
            found.compactMap(\.self).map { Role(option: option, column: $0.column, choice: $0.choice) }
        }
    }

    var value: ReportValue {
        let skipped: FindingTable<SkippedSummary> = [
            .text("reason") { $0.reason.rawValue }, .text("unit") { $0.unit.rawValue }, .count("count") { $0.count },
            .json("numbers") { .list($0.numbers.map { .integer($0) }) },
        ]
        let sources: FindingTable<ReadingAccount.Source> = [
            .text("path") { $0.path }, .count("files") { $0.fileCount },
            .json("splits") { .list($0.splits.map { .text($0) }) }, .count("rows") { $0.rows },
            .json("skipped") { skipped.values($0.skipped) },
        ]
        let unread: FindingTable<UnreadFiles> = [
            .text("path") { $0.path }, .count("files") { $0.count }, .count("bytes") { $0.bytes },
            .text("reason") { $0.reason.rawValue },
        ]
        let columns: FindingTable<Role> = [
            .text("role") { $0.option.rawValue }, .text("column") { $0.column }, .text("chosen") { $0.choice.rawValue },
            .text("option") { "\(option: $0.option)" },
        ]
        return [
            "read": sources.values(account.sources), "left_out": unread.values(account.unread),
            "rewritten": .object(rewritten.keys.sorted().map { .init(name: $0, value: .integer(rewritten[$0]!)) }),
            "roles": columns.values(roles),
            "summary": .list(lines(isComplete: false).map { ["heading": .text($0.heading), "text": .text($0.text)] }),
        ]
    }
}
