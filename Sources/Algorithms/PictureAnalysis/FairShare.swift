/// Returns the highest cap at which the capped demands fit into the budget, or `Int.max` if all of them fit uncapped.
func fairShare(of budget: Int, among demands: [Int]) -> Int {
    var (low, high) = (0, demands.max() ?? 0)
    guard demands.reduce(0, +) > budget else { return .max }
    while low < high {
        let cap = (low + high + 1) / 2
        if demands.reduce(0, { $0 &+ min($1, cap) }) <= budget { low = cap } else { high = cap - 1 }
    }
    return low
}
