internal import CoreAlgorithms

/// Vectors of length 1, whose dot product is their cosine similarity.
protocol VectorSpace: Sendable {
    /// Finds the most similar targets of each query. A vector is not its own neighbour.
    ///
    /// A large search is approximate, and the more so the more queries it has. The similarities are always exact.
    func neighbours(of queries: [Int32], among targets: [Int32], count: Int, threads: Int) -> Neighbours
}

struct Neighbour {
    /// Fills the places for which a search has found nothing.
    static let none = Neighbour(vector: -1, similarity: -.infinity)

    let vector: Int32
    let similarity: Float
}

/// The same number of neighbours for each query, the most similar first.
struct Neighbours: Sendable {
    let count: Int
    private var all: [Neighbour]

    init(queries: Int, count: Int) {
        self.count = count
        all = Array(repeating: .none, count: queries * count)
    }

    /// - Parameter parts: Those of consecutive queries.
    init(joining parts: [Neighbours], count: Int) {
        self.count = count
        all = []
        all.reserveLargeCapacity(parts.reduce(0) { $0 + $1.all.count })
        for part in parts { all += part.all }
    }

    subscript(query: Int) -> ArraySlice<Neighbour> { all[query * count..<(query + 1) * count] }

    /// The similarity that a further neighbour has to exceed.
    func floor(of query: Int) -> Float { all[(query + 1) * count - 1].similarity }

    /// Offers those of some neighbours that a query does not have yet.
    mutating func merge(_ others: ArraySlice<Neighbour>, into query: Int) {
        for other in others where !self[query].contains(where: { $0.vector == other.vector }) {
            offer(other, to: query)
        }
    }

    /// Of equally similar neighbours, the one that is offered first wins.
    @inline(__always)
    mutating func offer(_ neighbour: Neighbour, to query: Int) {
        guard neighbour.similarity > floor(of: query) else { return }
        all.withUnsafeMutableBufferPointer { [count] all in
            let first = query * count
            var place = first + count - 1
            while place > first, all[place &- 1].similarity < neighbour.similarity {
                all[place] = all[place &- 1]
                place &-= 1
            }
            all[place] = neighbour
        }
    }
}
