import Foundation
import QuorumCore
import ServiceRecords

/// How a server departs from the transcription API that Whisper servers share. Its responses reveal that.
struct TranscriptionDialect: Equatable {
    /// whisper.cpp's value of the `Server` header.
    static let whisperCpp = "whisper.cpp"

    /// OpenAI's `gpt-transcribe` ignores `language` without an error, and reads `languages` instead.
    var takesLanguageList: Bool
    var isWhisperCpp = false
    /// whisper.cpp detects the language only on request.
    var assumesEnglish = false
    /// Whether requests go to whisper.cpp's default path instead of OpenAI's.
    var usesInferencePath = false

    init(model: String) {
        takesLanguageList = model.contains("gpt-transcribe")
    }

    func url(at server: ModelServer) -> String {
        guard usesInferencePath else { return server.url(of: "audio/transcriptions", defaultBase: "/v1") }
        return server.url(of: "inference").replacing("/v1/inference", with: "/inference")
    }

    /// The dialect to try after a 404, if there is one. Other providers have base URLs that end in `/inference`, so that
    /// is not the first choice.
    func fallback(after error: ModelError, at server: ModelServer) -> TranscriptionDialect? {
        var next = self
        next.usesInferencePath = true
        let isNamed = URLComponents(string: server.url)?.path.split(separator: "/").last == "inference"
        guard error.problem.status == 404, next != self, isNamed || error.software == Self.whisperCpp else {
            return nil
        }
        return next
    }

    /// Notes what a response shows.
    ///
    /// - Parameter software: Its `Server` header.
    /// - Returns: Whether the server has disregarded the language of the audio, which a new request would cure.
    mutating func learn(
        from response: TranscriptionResponse, software: String?, to request: TranscriptionRequest
    ) -> Bool {
        let before = self
        isWhisperCpp = isWhisperCpp || usesInferencePath || software == Self.whisperCpp
        // Any other language is one that the server was started with.
        if isWhisperCpp, request.language == nil, response.language == "english" { assumesEnglish = true }
        // A deployment on Azure or behind a gateway may have any name.
        if response.listsLanguages { takesLanguageList = true }
        guard request.language != nil else { return assumesEnglish != before.assumesEnglish }
        return takesLanguageList != before.takesLanguageList
    }

    /// Adds what another request has shown.
    mutating func merge(_ other: TranscriptionDialect) {
        takesLanguageList = takesLanguageList || other.takesLanguageList
        isWhisperCpp = isWhisperCpp || other.isWhisperCpp
        assumesEnglish = assumesEnglish || other.assumesEnglish
        usesInferencePath = usesInferencePath || other.usesInferencePath
    }
}
