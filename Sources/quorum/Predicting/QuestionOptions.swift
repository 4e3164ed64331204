public import ArgumentParser
import Foundation
import ModelClient
public import QuorumCore
import ServiceRecords

/// Options that say what to ask a model if there is no project.
struct QuestionOptions: ParsableArguments {
    @Option(
        help: "The kind of question (default: classification with --labels, rating with --scale, else transcription).")
    var kind: TaskKind?

    @Option(
        help: ArgumentHelp("The labels, separated by commas.", valueName: "a,b"),
        transform: { $0.split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty } })
    var labels: [String]?

    @Option(
        help: ArgumentHelp("The rating scale, such as 1-5.", valueName: "min-max"), transform: QuestionOptions.scale)
    var scale: RatingScale?

    @Option(help: ArgumentHelp("Guidelines for a chat model (default: the project's).", valueName: "file"))
    var guidelines: String?

    var describesAnswers: Bool { kind != nil || labels != nil || scale != nil }

    /// - Parameter instructions: The project's, to use instead of its guidelines alone.
    func question(of project: Project?, instructions: String?) throws -> ModelQuestion {
        ModelQuestion(
            project: project?.id.value ?? 1, form: try project?.form ?? Form(asking: settings()),
            guidelines: try guidelines.map(String.init(textOfFile:)) ?? instructions ?? project?.guidelines ?? "")
    }

    private func settings() throws -> QuestionSettings {
        let kind = kind ?? (labels != nil ? .classification : scale != nil ? .rating : .transcription)
        guard kind.hasLabels || labels == nil, kind == .rating || scale == nil else {
            let option = labels != nil && !kind.hasLabels ? "--labels" : "--scale"
            throw CommandFailure("usage", "\(option) does not apply to the kind \(kind.rawValue); leave it out")
        }
        let labels = labels ?? []
        guard labels.count >= kind.minLabels, Set(labels).count == labels.count else {
            throw CommandFailure(
                "usage",
                "--labels: the kind \(kind.rawValue) needs at least \(kind.minLabels), each listed once, "
                    + "as in --labels good,bad")
        }
        return QuestionSettings(kind: kind, labels: labels, scale: kind == .rating ? scale ?? .default : nil)
    }

    private static func scale(_ text: String) throws -> RatingScale {
        guard let match = text.wholeMatch(of: /(-?\d+)(?:-|\.\.|,|:)(-?\d+)/), let lowest = Int(match.1),
            let highest = Int(match.2)
        else { throw ValidationError("give the lowest and the highest rating, such as 1-5") }
        return try RatingScale(lowest: lowest, highest: highest)
    }
}

extension TaskKind: ExpressibleByArgument {
    public static var allValueStrings: [String] { standalone.map(\.rawValue) }

    public init?(argument: String) {
        guard let kind = Self.standalone.first(where: { $0.rawValue == argument }) else { return nil }
        self = kind
    }
}
