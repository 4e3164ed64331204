internal import MapReduce

extension Cleaning {
    /// The kept rows that a component has in one category: a split or a stratum.
    struct Tally: BitwiseCopyable {
        let component: RowKey
        let category: Int
        private(set) var rows = 1
        private(set) var tieBreaker: UInt64
        private(set) var firstOrdinal: Int

        init(_ group: Group, component: RowKey, category: Int) {
            (self.component, self.category) = (component, category)
            (tieBreaker, firstOrdinal) = (group.tieBreaker, group.kept.ordinal)
        }

        fileprivate var key: RowKey { component.tagged(category) }

        fileprivate mutating func add(_ other: Tally) {
            rows += other.rows
            tieBreaker &+= other.tieBreaker
            firstOrdinal = min(firstOrdinal, other.firstOrdinal)
        }
    }

    struct Component {
        /// The sum over all categories.
        private(set) var total: Tally
        private(set) var tallies: [Tally]

        /// Adds up tallies, by component.
        static func all(_ tallies: [Tally]) -> KeyTable<Component> {
            var sums = KeyTable<Tally>(capacity: tallies.count)
            for tally in tallies { sums.add(tally, for: tally.key) { $0.add($1) } }
            var components = KeyTable<Component>()
            for sum in sums.values {
                components.add(Component(total: sum, tallies: [sum]), for: sum.component) { component, _ in
                    component.total.add(sum)
                    component.tallies.append(sum)
                }
            }
            return components
        }
    }

    /// Counts the kept rows of each component by category, in the bucket of the component.
    func tallyComponents(
        _ groups: Partitioned<KeyTable<Group>>, _ components: Partitioned<KeyTable<RowKey>>,
        by category: @escaping (Group) -> Int
    ) -> Partitioned<KeyTable<Component>> {
        groups.zip(components).map { groups, components in
            var tallies = KeyTable<Tally>()
            for (key, group) in groups.entries {
                guard let component = components[key] else { continue }
                let tally = Tally(group, component: component, category: category(group))
                tallies.add(tally, for: tally.key) { $0.add($1) }
            }
            return tallies.values
        }.shuffled("clean.tallies") { (tally: Tally) in tally.component.low }.map(Component.all)
    }
}
