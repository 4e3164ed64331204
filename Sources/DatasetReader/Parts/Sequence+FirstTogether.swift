extension Sequence {
    /// The first result that is not nil. Like `mapTogether`, it goes on after an element that is `Pending`.
    func firstTogether<Value>(_ transform: (Element) throws -> Value?) throws -> Value? {
        var earlier: Pending?
        var first: Value?
        for element in self {
            do { first = try transform(element) } catch let pending as Pending { earlier = pending }
            if first != nil { break }
        }
        if let earlier { throw earlier }
        return first
    }
}
