/// Counts of what an import added. The `…Present` counts are for entries that already existed.
package struct ImportCounts: Sendable, Hashable {
    package var items = 0
    package var itemsPresent = 0
    package var predictions = 0
    package var predictionsPresent = 0
    package var annotations = 0
    package var annotationsPresent = 0
    package var gold = 0
    package var goldPresent = 0
    /// Placeholder accounts created for unknown annotators.
    package var people = 0
    /// Tasks that the imported answers settled.
    package var settled = 0

    package init() {}

    /// Whether anything was added.
    var hasNew: Bool { items + predictions + annotations + gold > 0 }

    package static func += (sum: inout ImportCounts, more: ImportCounts) {
        for field in [
            \ImportCounts.items, \.itemsPresent, \.predictions, \.predictionsPresent, \.annotations,
            \.annotationsPresent, \.gold, \.goldPresent, \.people, \.settled,
        ] { sum[keyPath: field] += more[keyPath: field] }
    }
}
