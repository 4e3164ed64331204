import ArgumentParser
import Exporter

/// The limits of captions, for `quorum export` and `quorum predict`.
struct CaptionOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Characters on a line (default: 42; 16 in Chinese, Japanese and Korean; 35 in Thai, Lao, Khmer and Burmese).",
            valueName: "count"))
    var maxLineLength: Int?

    @Option(help: ArgumentHelp("Lines in a cue (default: 2).", valueName: "count"))
    var maxLines: Int?

    @Option(help: ArgumentHelp("How long a cue may last (default: 7).", valueName: "seconds"))
    var maxCueSeconds: Double?

    var limits: CaptionLimits {
        CaptionLimits(maxLineLength: maxLineLength, maxLines: maxLines, maxCueSeconds: maxCueSeconds)
    }

    func validate() throws {
        func check<Number>(_ value: Number?, _ option: String, in range: ClosedRange<Number>) throws {
            guard let value, !range.contains(value) else { return }
            throw ValidationError("\(option) must be from \(range.lowerBound) to \(range.upperBound).")
        }
        try check(maxLineLength, "--max-line-length", in: CaptionLimits.lineLengthRange)
        try check(maxLines, "--max-lines", in: CaptionLimits.linesRange)
        try check(maxCueSeconds, "--max-cue-seconds", in: CaptionLimits.secondsRange)
    }
}
