package import DatasetReader
internal import DurableFiles
internal import Foundation
internal import QuorumCore
internal import YAMLFiles

/// Writes a cleaned copy of each subset into a folder of its name, and a card that lists them as configurations.
///
/// No subset is divided into splits, and no held-out row is moved. The folder appears only once all subsets are in it.
package final class CollectionCleaning {
    private let collection: DatasetCollection
    private let options: CleanOptions
    private let joinsSimilar: Bool
    private let inInputFormat: Bool
    private let staged: StagedFolder
    private var configurations: [(name: String, settings: [YAMLNode.Member])] = []
    private var names: Set<String> = []
    private var leaked: [Int: Set<RowAddress>] = [:]
    private var seenSplits: Set<String> = []
    /// Why rows may still leak, and what could not be written as it came in. Each starts with its subset.
    package private(set) var warnings: [String] = []
    package private(set) var droppedCount = 0
    package private(set) var keptCount = 0
    /// What was done for which check, one subset after the other.
    package private(set) var effects: [CleanEffect] = []
    /// Set this to an empty list to get what happens to each row of each subset, as CSV.
    package var planCSV: [UInt8]?

    /// - Throws: If the reading is not sound enough to clean by, or the folder exists.
    package init(
        _ collection: DatasetCollection, into folder: String, settings: MeasureSettings, options: CleanOptions,
        joiningSimilar: Bool, inInputFormat: Bool
    ) throws(DatasetError) {
        try CleanRules.requireSoundReading(collection.account, acceptances: settings.acceptances)
        self.collection = collection
        self.options = options
        joinsSimilar = joiningSimilar
        self.inInputFormat = inInputFormat
        do { staged = try StagedFolder(for: folder) } catch { throw DatasetError(error) }
    }

    /// Finds the training rows that any subset holds out. Call this first if the subsets train one model.
    package func findLeaks(among datasets: [Dataset], settings: MeasureSettings) throws(DatasetError) {
        for united in try UnitedSubsets.all(of: Array(zip(collection.subsets, datasets)), threads: settings.threads) {
            leaked.merge(try united.leakedRows(settings: settings, options: options, joiningSimilar: joinsSimilar)) {
                $1
            }
        }
    }

    package func add(_ dataset: Dataset, subset index: Int, settings: MeasureSettings) throws(DatasetError) {
        let name = collection.subsets[index].subset
        let splits = dataset.splits.map(\.name)
        seenSplits.formUnion(splits)
        let training = dataset.splits.firstIndex(where: \.isTraining) ?? 0
        var own = options
        own.divides = false
        own.keptSplits = splits.filter { $0 != splits[training] || options.keptSplits.contains($0) }
        let plan = try CleanPlan(
            dataset, settings: settings, options: own, joiningSimilar: joinsSimilar, accepted: nil,
            leaked: leaked[index] ?? [])
        let folder = staged.path + "/" + name
        let (notes, card) = try plan.writeFolder(dataset, to: folder, inInputFormat: inInputFormat, withCard: true)
        // `datasets` allows few signs in the name of a configuration.
        let plain = String(name.map { $0.isLetter || $0.isNumber || "-.".contains($0) ? $0 : "_" })
        configurations.append(
            (
                names.insert(plain).inserted ? plain : "\(plain)_\(index)",
                try card.configuration(describing: folder, prefix: name + "/")
            ))
        warnings += (plan.warnings + notes).map { "\(name): \($0)" }
        if let isFirst = planCSV?.isEmpty {
            let csv = plan.csv(dataset, subset: name)
            planCSV! += isFirst ? csv[...] : csv.drop { $0 != UInt8(ascii: "\n") }.dropFirst()
        }
        effects += plan.effects(on: dataset)
        droppedCount += plan.changes.count { $0.to == nil }
        keptCount += plan.rows.reduce(0) { $0 + $1.count }
    }

    /// - Throws: If a split to keep is in no subset.
    package func publish() throws {
        if let unknown = options.keptSplits.first(where: { !seenSplits.contains($0) }) {
            let all = seenSplits.sorted().joined(separator: ", ")
            throw DatasetError(
                "unknown_split", "\(option: .keep)", "there is no split '\(unknown)'; the splits are: \(all)")
        }
        let body = "Cleaned with Quorum. In the folder of each subset, `changes.csv` lists the rows that were dropped."
        try AtomicFile.write(
            Array(CleanCard.text(configurations: configurations, body: body).utf8), to: staged.path + "/README.md")
        do { try staged.publish() } catch { throw DatasetError(error) }
    }
}
