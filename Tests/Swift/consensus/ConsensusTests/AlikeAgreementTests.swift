import Consensus
import QuorumCore
import Testing

@Suite struct AlikeAgreementTests {
    @Test func comparesAPersonAndTheJudgeWithTheOtherPeople() throws {
        let agreement = try #require(
            AlikeAgreement([
                .init(people: ["a", "a", "b"], judge: "a"), .init(people: ["b", "b", "b"], judge: "a"),
                .init(people: ["a"], judge: "a"),
            ]))
        #expect(agreement.tasks == 2)
        #expect(abs(agreement.person.value - 2.0 / 3) < 1e-12 && abs(agreement.judge.value - 1.0 / 3) < 1e-12)
        #expect(AlikeAgreement([.init(people: ["a"], judge: "a")]) == nil)
    }

    /// The judge is as good as a person. Counting the third answers would put people about five points ahead.
    @Test(arguments: [1, 5]) func intervalsHoldUnderAQuorumOfTwoInThree(groupSize: Int) throws {
        var generator = SplitMix64(seed: 1)
        func answer() -> String { generator.unit() < 0.9 ? "right" : "wrong" }
        var (personCovered, differenceCovered) = (0, 0)
        for _ in 0..<200 {
            let tasks = (0..<200).flatMap { unit -> [AlikeAgreement.Task] in
                var people = [answer(), answer()]
                if people[0] != people[1] { people.append(answer()) }
                return Array(repeating: .init(people: people, judge: answer(), unit: unit), count: groupSize)
            }
            let agreement = try #require(AlikeAgreement(tasks))
            if agreement.person.interval.contains(0.82) { personCovered += 1 }
            if agreement.difference.interval.contains(0) { differenceCovered += 1 }
        }
        #expect(personCovered >= 184 && differenceCovered >= 184)
    }
}
