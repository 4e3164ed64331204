// Draws samples from fully labeled tasks, and compares the figures of `JudgedTasks` with the truth. judges.py compiles
// this file together with Sources/Algorithms/Statistics/Evaluation/Corrected.
//
//   judges SEED
//
// The program reads a JSON array of `Replay` from standard input, and prints an array of `Outcome`.
import Foundation

struct Replay: Decodable {
    /// What happens to a drawn task that the judge gets wrong.
    enum Loss: String, Decodable { case none, unlabeled, erased }

    let verdicts: [Int]
    let labels: [Int]
    /// The indices of the tasks that are drawn together.
    let units: [[Int]]
    let values: [Double]
    let kept: Set<Int>
    let sampleSize: Int
    let draws: Int
    let loss: Loss
}

/// Means over the draws.
struct Outcome: Encodable {
    var coverage = 0.0
    var width = 0.0
    var widthAlone = 0.0
    var error = 0.0
    var judgeError = 0.0
    var boundHeld = 0.0
}

extension Replay {
    func outcome(using generator: inout SplitMix64) -> Outcome {
        var allVerdicts = [Int](repeating: 0, count: values.count)
        for verdict in verdicts { allVerdicts[verdict] += 1 }
        let total = labels.reduce(0) { $0 + values[$1] }
        let allBad = labels.indices.count(where: isBad)
        var order = Array(units.indices)
        var outcome = Outcome()
        for _ in 0..<draws {
            let sample = draw(from: &order, using: &generator)
            var undrawn = allVerdicts
            for (task, _) in sample { undrawn[verdicts[task]] -= 1 }
            let erased = loss == .erased ? sample.map(\.task).filter(isWrong) : []
            let drawn = sample.filter { loss != .erased || !isWrong($0.task) }.map { task, unit in
                JudgedTasks.Drawn(
                    verdict: verdicts[task], label: loss == .unlabeled && isWrong(task) ? nil : labels[task], unit: unit
                )
            }
            let tasks = JudgedTasks(
                answers: values.count, verdicts: undrawn, unjudged: 0, drawn: drawn, erased: erased.count)
            let withoutJudge = JudgedTasks(
                answers: values.count, verdicts: values.map { _ in 0 }, unjudged: labels.count - sample.count,
                drawn: drawn.map { .init(verdict: nil, label: $0.label, unit: $0.unit) }, erased: erased.count)

            let truth = erased.reduce(total) { $0 - values[labels[$1]] } / Double(labels.count - erased.count)
            let (mean, alone) = (tasks.mean(of: values), withoutJudge.mean(of: values))
            let (low, high) = (mean.interval.lowerBound, mean.interval.upperBound)
            let bad = allBad - sample.count { isBad($0.task) }
            let weight = 1 / Double(draws)
            outcome.coverage += low - 1e-12 <= truth && truth <= high + 1e-12 ? weight : 0
            outcome.width += weight * (high - low)
            outcome.widthAlone += weight * (alone.interval.upperBound - alone.interval.lowerBound)
            outcome.error += weight * abs(mean.value - truth)
            outcome.judgeError += weight * abs(mean.judge! - truth)
            outcome.boundHeld += bad <= tasks.badRows(keeping: kept).bound ? weight : 0
        }
        return outcome
    }

    /// Draws whole units until the sample is large enough, by shuffling the start of `order`.
    private func draw(from order: inout [Int], using generator: inout SplitMix64) -> [(task: Int, unit: Int)] {
        var sample: [(task: Int, unit: Int)] = []
        for position in order.indices {
            guard sample.count < sampleSize else { break }
            order.swapAt(position, Int.random(in: position..<order.count, using: &generator))
            sample += units[order[position]].map { ($0, order[position]) }
        }
        return sample
    }

    private func isWrong(_ task: Int) -> Bool { verdicts[task] != labels[task] }

    private func isBad(_ task: Int) -> Bool { kept.contains(verdicts[task]) && !kept.contains(labels[task]) }
}

let decoder = JSONDecoder()
decoder.keyDecodingStrategy = .convertFromSnakeCase
let encoder = JSONEncoder()
encoder.keyEncodingStrategy = .convertToSnakeCase
var generator = SplitMix64(seed: UInt64(CommandLine.arguments[1])!)
let replays = try decoder.decode([Replay].self, from: FileHandle.standardInput.readDataToEndOfFile())
FileHandle.standardOutput.write(try encoder.encode(replays.map { $0.outcome(using: &generator) }))
