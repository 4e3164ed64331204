internal import QuorumCore

/// What a shell pipeline in a Kaldi or Lhotse manifest would play. It is only read, never run.
struct AudioCommand {
    /// The programs that decode a file, and their arguments that would change its timing or its sound.
    private static let decoders: [String: Set<String>] = [
        "sph2pipe": ["-t", "-s"], "flac": ["--skip", "--until"], "cat": [], "mpg123": ["-k", "-n"], "lame": [],
        "opusdec": [], "oggdec": [],
        "sox": [
            "speed", "tempo", "trim", "pad", "pitch", "reverse", "repeat", "silence", "stretch", "synth", "reverb",
            "delay", "vad",
        ],
        "ffmpeg": ["-ss", "-t", "-to", "-af", "-filter", "-filter:a", "-filter_complex", "-map"],
    ]

    let file: String
    /// Zero-based, if it takes one channel.
    private(set) var channel: Int?

    /// Returns nil unless it decodes one file as it is.
    init?(_ command: String) {
        var files: [String] = []
        for stage in Self.stages(of: command) {
            let program = MemberPath.name(of: stage[0])
            guard let changes = Self.decoders[program],
                !stage.contains(where: { changes.contains(String($0.prefix { $0 != "=" })) })
            else { return nil }
            files +=
                program == "sph2pipe" ? stage.dropFirst().suffix(1) : stage.dropFirst().filter(Recording.isRecording)
            for (option, value) in zip(stage, stage.dropFirst()) {
                switch (program, option) {
                case ("sph2pipe", "-c"), ("sox", "remix"): channel = UInt8(value).flatMap { $0 > 0 ? Int($0) - 1 : nil }
                case ("ffmpeg", "-map_channel"):
                    channel = value.split(separator: ".").last.flatMap { UInt8($0) }.map(Int.init)
                default: continue
                }
            }
        }
        guard files.count == 1 else { return nil }
        file = files[0]
    }

    /// The words of each command of a pipeline, without their quotes.
    private static func stages(of command: String) -> [[String]] {
        var (stages, word): ([[String]], String) = ([[]], "")
        var quote: Character?
        for character in command + " " {
            if character == quote {
                quote = nil
            } else if quote == nil, character == "\"" || character == "'" {
                quote = character
            } else if quote == nil, character.isWhitespace || character == "|" {
                if !word.isEmpty { stages[stages.count - 1].append(word) }
                word = ""
                if character == "|" { stages.append([]) }
            } else {
                word.append(character)
            }
        }
        return stages.filter { !$0.isEmpty }
    }

    static let refusal: Message =
        "its audio comes from a command that does more than decode one file, and commands are never run"
}
