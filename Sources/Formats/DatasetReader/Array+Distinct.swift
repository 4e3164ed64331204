extension Array where Element: Hashable {
    /// The elements without repeats, in order.
    package var distinct: Self {
        var seen: Set<Element> = []
        return filter { seen.insert($0).inserted }
    }
}
