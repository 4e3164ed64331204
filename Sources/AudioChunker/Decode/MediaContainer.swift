import CLibAV
import QuorumCore

/// Opens the container of a local file.
enum MediaContainer {
    /// Only self-contained formats are allowed. A playlist (hls, dash, concat) could refer to any local file.
    private static let allowedFormats = [
        "aac", "ac3", "aiff", "amr", "amrnb", "amrwb", "ape", "asf", "au", "avi", "caf", "dts", "eac3", "flac", "flv",
        "g722", "gsm", "loas", "matroska", "mov", "mp3", "mpc", "mpc8", "mpeg", "mpegts", "nistsphere", "ogg", "oma",
        "rm", "sln",
        "sox", "tta", "voc", "w64", "wav", "wv", "xwma",
    ]

    /// - Parameters:
    ///   - url: The file's libavformat URL.
    ///   - protocols: The comma-separated protocols to allow.
    ///   - path: The file's path, for inspecting MP4 boxes.
    ///   - name: The name to use in errors.
    static func open(
        _ url: String, protocols: String, path: String, name: String
    ) throws(ChunkingError) -> UnsafeMutablePointer<AVFormatContext> {
        guard MP4EditLists.areTrivial(path: path) else {
            return try open(url, protocols, path: path, name: name, appliesEdits: true)
        }
        // Skipping trivial edit lists yields the same samples and halves the memory for a long MP4.
        let context = try open(url, protocols, path: path, name: name, appliesEdits: false)
        if containsOnlyAAC(context) { return context }
        var closing: UnsafeMutablePointer<AVFormatContext>? = context
        avformat_close_input(&closing)
        return try open(url, protocols, path: path, name: name, appliesEdits: true)
    }

    private static func open(
        _ url: String, _ protocols: String, path: String, name: String, appliesEdits: Bool
    ) throws(ChunkingError) -> UnsafeMutablePointer<AVFormatContext> {
        var options: OpaquePointer?
        defer { av_dict_free(&options) }
        av_dict_set(&options, "protocol_whitelist", protocols, 0)
        av_dict_set(&options, "format_whitelist", allowedFormats.joined(separator: ","), 0)
        // Read WAV in large packets instead of a few milliseconds at a time. The samples are the same.
        av_dict_set(&options, "max_size", "65536", 0)
        if !appliesEdits { av_dict_set(&options, "advanced_editlist", "0", 0) }
        var opened: UnsafeMutablePointer<AVFormatContext>?
        let status = avformat_open_input(&opened, url, nil, &options)
        guard status >= 0, let opened else { throw openError(path: path, name: name, status) }
        return opened
    }

    /// MP3 shares the `mp4a` sample entry with AAC, but its priming is skipped only if edit lists are applied.
    private static func containsOnlyAAC(_ context: UnsafeMutablePointer<AVFormatContext>) -> Bool {
        (0..<Int(context.pointee.nb_streams)).allSatisfy { index in
            guard let parameters = context.pointee.streams[index]?.pointee.codecpar else { return true }
            return parameters.pointee.codec_type != AVMEDIA_TYPE_AUDIO || parameters.pointee.codec_id == AV_CODEC_ID_AAC
        }
    }

    private static func openError(path: String, name: String, _ status: Int32) -> ChunkingError {
        if status == LIBAV_ERROR_NO_MEMORY {
            return ChunkingError(
                .outOfMemory, path: name, "opening it takes more memory than allowed",
                remedy: "raise \(option: .limitMemory)")
        }
        if let missing = MP4Boxes.damage(path: path) {
            return ChunkingError(
                .truncated, path: name, missing, remedy: "copy or export the file again, completely")
        }
        return ChunkingError(
            .notAudio, path: name,
            "it is not in a supported audio or video format (\(LibAV.message(status)))",
            remedy: "check that it plays elsewhere, or export it as WAV, FLAC, MP3 or MP4")
    }
}
