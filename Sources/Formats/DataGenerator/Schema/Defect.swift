internal import DatasetReader
internal import QuorumCore
internal import YAMLFiles

/// A kind of planted row. The raw values appear in the truth.
package enum Defect: String, CaseIterable, Sendable {
    /// A copy of a row of the same split.
    case exactDuplicate = "exact_duplicate"
    case nearDuplicate = "near_duplicate"
    /// A copy of a row of the training split, in another split.
    case exactLeak = "exact_leak"
    case nearLeak = "near_leak"
    /// A row that shares only its groups with a row of the training split.
    case groupLeak = "group_leak"

    var index: Int { Self.allCases.prefix { $0 != self }.count }
    var isLeak: Bool { self != .exactDuplicate && self != .nearDuplicate }
    var isNear: Bool { self == .nearDuplicate || self == .nearLeak }
}

/// The `duplicates` and `leaks` of a schema.
struct DefectRates {
    private static let defaultSimilarity = 0.9

    let similarity: (duplicates: Double, leaks: Double)
    /// The defects whose rate is above 0.
    private var rates: [Defect: (share: Double, field: YAMLField)] = [:]

    init(_ root: YAMLMapping, columns: [ColumnModel], splitCount: Int) throws {
        let duplicates = try root["duplicates"].map { try YAMLMapping($0) }
        let leaks = try root["leaks"].map { try YAMLMapping($0) }
        similarity = (
            try duplicates?["similarity"]?.number(in: 0...1) ?? Self.defaultSimilarity,
            try leaks?["similarity"]?.number(in: 0...1) ?? Self.defaultSimilarity
        )
        let fields = [duplicates?["exact"], duplicates?["near"], leaks?["exact"], leaks?["near"], leaks?["groups"]]
        try duplicates?.rejectUnknownKeys()
        try leaks?.rejectUnknownKeys()
        let types = Set(columns.map(\.type))
        for (defect, field) in zip(Defect.allCases, fields) {
            guard let field, case let share = try field.number(in: 0...1), share > 0 else { continue }
            if defect.isLeak, splitCount < 2 {
                throw field.error("leaks need two splits; name them, as with \(option: .rows) train=900,test=100")
            }
            if defect.isNear, types.isDisjoint(with: [.text, .float]) {
                throw field.error("near copies differ in their texts and floats; add a column of either type")
            }
            if defect == .groupLeak, !types.contains(.group) {
                throw field.error("there are no groups to share; add a column of type group")
            }
            rates[defect] = (share, field)
        }
    }

    /// The number of planted rows of each kind in a split, in the order of `Defect.allCases`.
    func counts(split: String, rows: Int, isTraining: Bool) throws -> [Int] {
        var available = rows
        return try Defect.allCases.map { defect in
            guard let rate = rates[defect], !(isTraining && defect.isLeak) else { return 0 }
            let count = Int((rate.share * Double(rows)).rounded())
            available -= count
            let needsOriginals = isTraining || rates.keys.contains { !$0.isLeak }
            guard available >= (needsOriginals ? 1 : 0) else {
                throw rate.field.error(
                    "the rates leave none of the \(rows) rows of '\(split)' as an original; lower them")
            }
            return count
        }
    }
}
