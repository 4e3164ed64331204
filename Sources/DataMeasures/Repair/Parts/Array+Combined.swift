extension Array {
    /// Merges the elements with the same key into the first of them.
    func combined<Key: Hashable>(by key: (Element) -> Key, _ merge: (inout Element, Element) -> Void) -> [Element] {
        var indices: [Key: Int] = [:]
        var combined: [Element] = []
        for element in self {
            if let index = indices[key(element)] {
                merge(&combined[index], element)
            } else {
                indices[key(element)] = combined.count
                combined.append(element)
            }
        }
        return combined
    }
}
