/// A path or URL as another tool wrote it, and the file names that it can stand for.
package struct FileLocation: Sendable {
    private static let mediaExtensions = Set(FileExtensions.withSound.map { $0[...] })
    /// What tools and people append to a recording's name to name its transcript. Anything else, such as the `_2` of
    /// `talk_2.srt`, may well be part of another recording's name.
    private static let suffixes: Set<Substring> = [
        "aligned", "alignment", "asr", "auto", "captions", "cc", "corrected", "diarization", "diarized", "final",
        "fixed", "phones", "script", "sdh", "segments", "speakers", "subs", "subtitles", "text", "timestamped",
        "transcript", "transcription", "whisper", "whispercpp", "whisperx", "word", "words",
        "amazon", "assemblyai", "aws", "deepgram", "vosk",
    ]
    private static let whisperSizes = ["tiny", "base", "small", "medium", "large", "turbo"]
    /// ISO 639-2 codes, which video tools put in the names of subtitles, for the most widely spoken languages.
    private static let longLanguageCodes: [Substring: String] = [
        "ara": "ar", "ces": "cs", "chi": "zh", "cze": "cs", "dan": "da", "deu": "de", "dut": "nl", "ell": "el",
        "eng": "en", "fin": "fi", "fra": "fr", "fre": "fr", "ger": "de", "gre": "el", "heb": "he", "hin": "hi",
        "hun": "hu", "ind": "id", "ita": "it", "jpn": "ja", "kor": "ko", "nld": "nl", "nor": "no", "pol": "pl",
        "por": "pt", "ron": "ro", "rum": "ro", "rus": "ru", "spa": "es", "swe": "sv", "tha": "th", "tur": "tr",
        "ukr": "uk", "vie": "vi", "zho": "zh",
    ]

    let folders: Set<String>
    package let name: String

    /// A path in which no character has a special meaning but the separators.
    package init(path: String) {
        let parts = path.split { $0 == "/" || $0 == "\\" }.map(String.init)
        folders = Set(parts.dropLast())
        name = parts.last ?? ""
    }

    /// For example `s3://bucket/talk%201.wav?signature=…`, or Label Studio's `/data/local-files/?d=talks%5Ctalk.wav`.
    init(url: String) {
        let parts = url.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        let local = parts.dropFirst().first?.split(separator: "&").first { $0.hasPrefix("d=") }?.dropFirst(2)
        self.init(path: Self.percentDecoded(local ?? parts[0]))
    }

    package var isRecording: Bool { Self.stem(name) != name }

    /// The name without the hexadecimal digits that Label Studio puts before an upload, if it has them.
    var nameBeforeUpload: String? {
        let digits = name.prefix(while: \.isHexDigit).count
        guard digits == 8 || digits == 32, name.dropFirst(digits).first == "-" else { return nil }
        return String(name.dropFirst(digits + 1))
    }

    /// The names that the recording can have if this file is named after it, longest first.
    var recordingNames: [String] { companionParts.names }

    /// The shortest of them.
    package var recordingName: String { recordingNames.last ?? name }

    /// What a companion's name adds to its recording's, such as `large-v3` in `talk.large-v3.json`.
    package var variant: [String] {
        let stem = (nameBeforeUpload ?? name).split(separator: ".").dropLast().joined(separator: ".")
        return stem.dropFirst(recordingName.count).split(whereSeparator: "._ ".contains).map {
            $0.drop { $0 == "-" }.lowercased()
        }
    }

    /// The language in a companion's name, such as `en` in `talk.en.srt`.
    package var language: String? { companionParts.language }

    private var companionParts: (names: [String], language: String?) {
        let name = nameBeforeUpload.map { [self.name, $0] } ?? [name]
        var (names, language): ([String], String?) = ([], nil)
        for var stem in name.map({ $0[..<($0.lastIndex(of: ".") ?? $0.endIndex)] }) {
            names.append(String(stem))
            while let (rest, code) = Self.droppingSuffix(stem) {
                (stem, language) = (rest, language ?? code)
                names.append(String(stem))
            }
        }
        return (names, language)
    }

    private static func droppingSuffix(_ stem: Substring) -> (rest: Substring, language: String?)? {
        if let dot = stem.lastIndex(of: "."), dot > stem.startIndex {
            let suffix = stem[dot...].dropFirst()
            if let code = languageCode(suffix), !suffixes.contains(suffix) { return (stem[..<dot], code) }
            if whisperSizes.contains(where: { suffix == $0 || suffix.hasPrefix($0 + "-") }) {
                return (stem[..<dot], nil)
            }
        }
        guard let mark = stem.lastIndex(where: "._- ".contains), mark > stem.startIndex,
            suffixes.contains(stem[mark...].dropFirst().lowercased()[...])
        else { return nil }
        return (stem[..<mark], nil)
    }

    /// Reads `en`, `eng`, `pt_BR`, `zh-Hans` and YouTube's `en-orig`.
    private static func languageCode(_ text: Substring) -> String? {
        let parts = text.split { $0 == "-" || $0 == "_" }
        // `ts` is the code of Tsonga as well as the extension of a video.
        guard let first = parts.first, parts.count <= 2, !mediaExtensions.contains(text) || text == "ts",
            first.allSatisfy({ $0.isASCII && $0.isLowercase }),
            let code = first.count == 2 ? String(first) : longLanguageCodes[first]
        else { return nil }
        guard let region = parts.dropFirst().first, region != "orig" else { return code }
        return (2...4).contains(region.count) ? "\(code)-\(region)" : nil
    }

    /// A name without the extension of a recording.
    static func stem(_ name: String) -> String {
        guard let dot = name.lastIndex(of: "."), mediaExtensions.contains(name[dot...].dropFirst().lowercased()[...])
        else { return name }
        return String(name[..<dot])
    }

    /// A name as Django, and so Label Studio, stores it: with `_` for spaces, and without other punctuation.
    static func sanitised(_ name: String) -> String {
        String(name.map { $0 == " " ? "_" : $0 }.filter { $0.isLetter || $0.isNumber || "-_.".contains($0) })
    }

    private static func percentDecoded(_ text: Substring) -> String {
        var (bytes, rest): ([UInt8], Substring.UTF8View) = ([], text.utf8)
        while let byte = rest.popFirst() {
            let digits = String(decoding: rest.prefix(2), as: UTF8.self)
            if byte == UInt8(ascii: "%"), digits.count(where: \.isHexDigit) == 2, let code = UInt8(digits, radix: 16) {
                bytes.append(code)
                rest = rest.dropFirst(2)
            } else {
                bytes.append(byte)
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
