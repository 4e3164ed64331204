internal import MapReduce

/// Decides which rows are dropped and which split the others go to, on one machine or in parts.
///
/// - A *group* is a set of equal rows, of which one is kept.
/// - A *trait* is something that related rows share: an input, a passage, a speaker or a text.
/// - A *component* is a set of groups that traits connect. It goes to one split as a whole.
///
/// Each stage is a file in `Stages/`. What a stage finds out about a group is in the bucket of the group's key.
struct Cleaning {
    let data: PartitionedData
    let rules: CleanRules
    /// Further relations, which only one machine can find.
    var resemblances: Resemblances?

    /// The caller must pass the result to `limitLoss`. A job does so in the round that writes it.
    func run() throws -> Partitioned<Outcomes> {
        let parts = keyRows()
        let rows = listRows(parts)
        let groups = groupDuplicates(parts)
        let stratumSizes = countStrata(groups)
        let traits = collectTraits(parts)
        let relatives = try findPreservedRelatives(traits)
        let components = try connectGroups(traits, without: relatives)
        let splits =
            rules.divides && rules.periods == nil
            ? try assignStratified(groups, components, sizes: stratumSizes.get()) : assignByMajority(groups, components)
        return decideRows(rows, groups: groups, relatives: relatives, splits: splits)
    }

    /// Whether one part holds all rows.
    var isLocal: Bool { data.parts.job.isLocal }
}
