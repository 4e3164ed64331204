internal import MapReduce

extension Cleaning {
    /// Counts the kept rows in each stratum. Asking early has the groups sent in the same pass as the traits.
    func countStrata(_ groups: Partitioned<KeyTable<Group>>) -> Deferred<[Int]> {
        groups.reduce("clean.stratum_sizes") { groups in
            groups.values.reduce(into: [Int](repeating: 0, count: rules.strata.count)) { $0[$1.stratum] += 1 }
        }
    }
}
