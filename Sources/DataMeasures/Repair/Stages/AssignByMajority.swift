internal import MapReduce

extension Cleaning {
    /// Gives each group the split that holds most of its component. A group without relations stays where it is.
    func assignByMajority(
        _ groups: Partitioned<KeyTable<Group>>, _ components: Partitioned<KeyTable<RowKey>>
    ) -> Partitioned<KeyTable<Int>> {
        let majorities = tallyComponents(groups, components, by: \.home)
            .map { $0.mapValues { _, component in majority(of: component) } }
            .lookUp("clean.splits", keys: components.map(\.values))
        return groups.zip(components, majorities).map { groups, components, majorities in
            groups.mapValues { key, group in components[key].map { majorities[$0]! } ?? group.home }
        }
    }

    /// On a tie, training wins, and then the earlier split.
    private func majority(of component: Component) -> Int {
        func claim(_ tally: Tally) -> (Int, Int, Int) {
            (tally.rows, tally.category == rules.training ? 1 : 0, -tally.category)
        }
        return component.tallies.max { claim($0) < claim($1) }!.category
    }
}
