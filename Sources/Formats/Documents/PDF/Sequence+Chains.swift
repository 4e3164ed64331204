extension Sequence {
    /// Splits the sequence between any two neighbours that are not linked. No chain is empty.
    func chains(where areLinked: (Element, Element) -> Bool) -> [[Element]] {
        var chains: [[Element]] = []
        for element in self {
            if let last = chains.last?.last, areLinked(last, element) {
                chains[chains.count - 1].append(element)
            } else {
                chains.append([element])
            }
        }
        return chains
    }
}
