extension Array {
    /// The element that the next page follows, or nil if this page is not full and therefore the last.
    func last(ifFull limit: Int) -> Element? { count == limit ? last : nil }
}
