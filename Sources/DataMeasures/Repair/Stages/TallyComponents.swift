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
            (tieBreaker, firstOrdinal) = (group.tieBreaker, group.kept.address.ordinal)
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

        /// - Parameter tallies: One for each component and category.
        static func all(_ tallies: [Tally]) -> KeyTable<Component> {
            var components = KeyTable<Component>(capacity: tallies.count)
            for tally in tallies {
                components.add(Component(total: tally, tallies: [tally]), for: tally.component) { component, _ in
                    component.total.add(tally)
                    component.tallies.append(tally)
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
            var tallies = KeyTable<Tally>(capacity: components.keys.count)
            for (key, group) in groups.entries {
                guard let component = components[key] else { continue }
                let tally = Tally(group, component: component, category: category(group))
                tallies.add(tally, for: tally.key) { $0.add($1) }
            }
            return tallies
        }.shuffledByKey("clean.tallies") { (sum: inout Tally, other) in sum.add(other) }.map {
            Component.all($0.values)
        }
    }
}
