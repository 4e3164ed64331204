import Consensus
import QuorumCore
import Testing

/// The laws of the quorum on timed segments, on seeded random answers.
@Suite struct SegmentQuorumTests {
    /// Disturbed copies of the same segments, on a coarse grid so that ties are frequent.
    private func answers(seed: UInt64, count: Int) -> [[TimedSegment]] {
        var dice = SplitMix64(seed: seed)
        func draw(_ limit: Int) -> Int { Int.random(in: 0..<limit, using: &dice) }
        let truth = (0..<5).map { _ in (start: draw(10) * 100, length: 100 + draw(4) * 100, track: draw(3)) }
        return (0..<count).map { _ in
            truth.filter { _ in draw(8) > 0 }.map {
                TimedSegment(
                    start: $0.start, end: $0.start + $0.length + draw(2) * 100,
                    track: "\(draw(6) > 0 ? $0.track : draw(3))")
            }
        }
    }

    @Test func renamingSpeakersChangesNothing() throws {
        let policy = try QuorumPolicy(agree: 2, max: 4)
        var (dice, settled) = (SplitMix64(seed: 1), 0)
        for seed in 0..<500 as Range<UInt64> {
            let given = answers(seed: seed, count: 4)
            let renamed = given.map { answer in
                let names = Dictionary(
                    uniqueKeysWithValues: zip(["0", "1", "2"], ["S2", "a", "S1"].shuffled(using: &dice)))
                return answer.map { TimedSegment(start: $0.start, end: $0.end, track: names[$0.track]!) }.sorted()
            }
            let results = [given, renamed].map {
                SegmentQuorum($0, hasSpeakers: true, policy: policy, matching: Matching())
            }
            #expect(results[0].accepted == results[1].accepted && results[0].votes == results[1].votes, "seed \(seed)")
            if results[0].state == .settled { settled += 1 }
        }
        #expect(settled > 300)
    }

    @Test func withoutACollarEachFrameFollowsTheMajority() throws {
        var matching = Matching()
        matching.collar = 0
        func frames(_ segments: [TimedSegment]) -> Set<String> {
            Set(
                segments.flatMap { each in stride(from: each.start, to: each.end, by: 100).map { "\(each.track) \($0)" }
                })
        }
        for seed in 0..<300 as Range<UInt64> {
            let given = answers(seed: seed, count: 5)
            let marked = given.map(frames)
            let majority = Set(marked.joined()).filter { frame in marked.count { $0.contains(frame) } >= 3 }
            let quorum = SegmentQuorum(
                given, hasSpeakers: false, policy: try QuorumPolicy(agree: 3, max: 5), matching: matching)
            #expect(frames(quorum.accepted) == majority, "seed \(seed)")
            #expect(quorum.undecided.allSatisfy { $0.track == "?" }, "seed \(seed)")
            #expect((quorum.state == .settled) == quorum.undecided.isEmpty, "seed \(seed)")
        }
    }

    @Test func theAssignmentIsAsGoodAsTryingAll() {
        func best(_ rows: ArraySlice<[Int]>, taken: Set<Int>) -> Int {
            guard let row = rows.first else { return 0 }
            return row.indices.filter { !taken.contains($0) }.map {
                row[$0] + best(rows.dropFirst(), taken: taken.union([$0]))
            }
            .reduce(best(rows.dropFirst(), taken: taken), max)
        }
        var dice = SplitMix64(seed: 1)
        for round in 0..<360 {
            let gains = (0..<round % 6).map { _ in (0..<round / 6 % 6).map { _ in Int.random(in: 0...5, using: &dice) }
            }
            let columns = OptimalAssignment.maximising(gains)
            #expect(Set(columns.compactMap { $0 }).count == columns.count { $0 != nil })
            let sum = zip(gains, columns).compactMap { row, column in column.map { row[$0] } }.reduce(0, +)
            #expect(sum == best(gains[...], taken: []), "\(gains)")
        }
    }
}
