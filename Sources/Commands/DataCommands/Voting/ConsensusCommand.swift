import ArgumentParser
import CommandSupport
import DataMeasures
import DurableFiles
import Foundation
import QuorumCore
import TableIO

/// `quorum consensus`: aggregates several annotators' votes into one label per task.
struct ConsensusCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "consensus",
        abstract: "Aggregate annotators' answers into one label per task, with a confidence.",
        discussion: """
            VOTES is a table with one row per vote and columns for the task (task, item, …), the annotator (worker, \
            annotator, …) and the answer (label, answer, …); use the column options for other names. Tables with one \
            column per worker also work, as do exports from Toloka, Mechanical Turk, Appen, Label Studio and Prodigy.

            FILE gets one row per task, sorted by task: task, label, support (votes for the label), votes, agreement \
            (support / votes) and confidence (0 to 1, as the method defines it).

              quorum consensus votes.csv --out labels.csv --method dawid-skene --gold gold.csv --json report.json

            If a worker voted several times on a task, the last vote counts. A tie goes to the first label in byte \
            order, and the report lists all tied labels.

            Methods for labels:
              majority           the label with the most votes
              weighted-majority  votes weighted by --weights
              wawa               votes weighted by each worker's agreement with the majority
              dawid-skene        estimates a confusion matrix per worker
              one-coin           estimates one accuracy per worker
              mace               models workers as either knowing the label or spamming
              glad               estimates worker ability and task difficulty

            Methods for transcripts, scored by word and character error rate:
              rover              votes on each word
              weighted-rover     also weights votes by each worker's reliability
              classic-rover      ROVER as published
              wer-medoid         the answer closest to all the others

            Sets of labels, spans, segments and relations are lists in JSON. As in a project, each of their parts is \
            voted on. Their kind is detected, or given with --kind.

            Like a project, --policy settles transcripts word by word, unless you pass --match answer.

            Rankings have a row for each option with its rank, or cells such as "a > b = c" with --method copeland. \
            With --match path, labels such as Fluency/Grammar also vote for their ancestors.

            Several RTTM files vote on who speaks when, and --gold gives the diarisation error of each:

              quorum consensus a.rttm b.rttm c.rttm --out voted.rttm --gold reference.rttm
            """)

    @Argument(help: ArgumentHelp("A table of votes, or several RTTM files.", valueName: "votes"))
    var inputs: [String]

    @Option(
        help: ArgumentHelp(
            "The CSV or RTTM file to write atomically; - for standard output.", valueName: "file"))
    var out: String

    @OptionGroup(title: "Columns")
    var columns: VoteColumnOptions

    @OptionGroup(title: "Files")
    var files: FileOptions

    @Option(
        help: ArgumentHelp(
            "Also count the tasks that this quorum would settle, taking votes in file order. 4/7 means four "
                + "matching votes out of at most seven. Labels still use all votes, but of RTTM "
                + "files only what it settles is written.", valueName: "agree/max"))
    var policy: String?

    @Option(
        help: ArgumentHelp(
            "What must match for --policy: the whole answer, each word of a transcript, each pair of a ranking, "
                + "or each node of a path (default: word for transcripts, pair for rankings, otherwise answer).",
            valueName: "answer|word|pair|path"))
    var match: String?

    @Option(help: "What the answers are (default: detected). each is a list with an answer for each turn or item.")
    var kind: VoteKind?

    @Option(help: ArgumentHelp("How far apart ratings may be and still match for --policy.", valueName: "points"))
    var tolerance: Int?

    @Option(name: .customLong("method"), help: "The aggregation method (default: majority, or copeland for rankings).")
    var chosenMethod: ConsensusMethod?

    @Option(
        help: ArgumentHelp(
            "Vote weights for weighted-majority, in the columns worker and weight.", valueName: "file"))
    var weights: String?

    @Option(
        help: ArgumentHelp(
            "Gold labels to score against, in the columns task and label, or as RTTM.", valueName: "file"))
    var gold: String?

    @Option(
        help: ArgumentHelp(
            "The time around each edge of a gold turn that is not scored, half on either side (default: 0).",
            valueName: "seconds"))
    var collar: Double?

    @Option(
        help: ArgumentHelp(
            "Differences to ignore in transcripts: none, or a comma-separated list of "
                + TextNormalisation.allNames.joined(separator: ", ")
                + ". By default, matching ignores case, punctuation and space (and spelling if --policy matches "
                + "words), and scoring ignores case.", valueName: "list"))
    var normalise: String?

    @Option(
        help: ArgumentHelp(
            "Write counts, ties, agreement and each worker's reliability as JSON; - for standard output.",
            valueName: "file"))
    var json: String?

    func run() throws {
        do {
            guard collar == nil || hasTurns && gold != nil else {
                throw CommandFailure("usage", "--collar is for scoring RTTM files against --gold; leave it out")
            }
            try checkFiles()
            if hasTurns { try voteOnTurns() } else { try voteOnTable() }
        } catch {
            guard let failure = CommandFailure(error) else { throw error }
            try failure.report(json: json == "-")
        }
    }

    func parsedPolicy(match: QuorumMatch, normalisation: TextNormalisation?) throws -> QuorumPolicy? {
        do {
            return try policy.map { policy in
                try QuorumPolicy(
                    parsing: policy, match: match,
                    normalisation: normalisation ?? (match == .word ? .defaultForWords : .default),
                    tolerance: tolerance ?? 0)
            }
        } catch {
            throw CommandFailure("usage", "--policy: \(error)")
        }
    }

    /// Checks that no output would overwrite an input or another output.
    private func checkFiles() throws {
        var usedPaths: [String: String] = [:]
        for path in inputs where usedPaths.updateValue("the votes", forKey: Self.resolved(path)) != nil {
            throw CommandFailure("usage", "\(path) is given twice, and would vote twice; give it once")
        }
        for (name, path) in [("--gold", gold), ("--weights", weights)] {
            if let path { usedPaths[Self.resolved(path)] = name }
        }
        _ = try StandardOutput.isTaken(by: outputs)
        for (name, path) in outputs {
            guard let path, path != StandardOutput.name, !path.hasPrefix("/dev/") else { continue }
            if let other = usedPaths.updateValue(name, forKey: Self.resolved(path)) {
                throw CommandFailure("usage", "\(name): \(path) is also used for \(other); choose another file")
            }
        }
        let format = URL(filePath: out).pathExtension.lowercased()
        let written = hasTurns ? "rttm" : "csv"
        if format != written, format == "rttm" || TableFormat(fileExtension: format) != nil {
            throw CommandFailure(
                "usage", "--out: \(out) would contain \(written.uppercased()); use the extension .\(written)")
        }
    }

    private var outputs: [(option: String, path: String?)] { [("--out", out), ("--json", json)] }

    private static func resolved(_ path: String) -> String {
        URL(filePath: path).standardizedFileURL.resolvingSymlinksInPath().path
    }

    static func timing(from start: ContinuousClock.Instant, readingEnd: ContinuousClock.Instant) -> String {
        let reading = readingEnd - start
        let deciding = ContinuousClock.now - readingEnd
        return String(format: "Read in %.3fs, decided in %.3fs", reading / .seconds(1), deciding / .seconds(1))
    }

    func write(_ result: [UInt8], summary: @autoclosure () -> String, notes: [String], report: () -> ReportValue) throws
    {
        let document = json == nil ? nil : report().json()
        try AtomicFile.write(result, to: out)
        if let document, let json { try AtomicFile.write(document, to: json) }
        // No report is written then, but what was left out must still be said.
        for note in notes where out == StandardOutput.name && json == nil {
            FileHandle.standardError.write(Data("note: \(TerminalText.plain(note))\n".utf8))
        }
        guard try !StandardOutput.isTaken(by: outputs) else { return }
        print(summary())
        for path in [out, json].compactMap({ $0 }) { print("Wrote \(path)") }
    }
}
