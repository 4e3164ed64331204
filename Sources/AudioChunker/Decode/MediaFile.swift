import CLibAV
import QuorumCore

/// An open media container and one of its audio streams. Network protocols and playlists are never opened.
final class MediaFile {
    /// A stream's title is cut off after this many characters.
    private static let maxTagLength = 200

    /// The name to use in errors.
    let path: String
    let context: UnsafeMutablePointer<AVFormatContext>
    let stream: UnsafeMutablePointer<AVStream>
    let decoder: UnsafePointer<AVCodec>
    /// The number of audio streams, and the zero-based index of the selected one.
    let audioStreams: (count: Int, chosen: Int)
    /// Nil unless this is a WAV or Wave64 file.
    private let waveHeader: WaveHeader?

    /// - Parameter name: The name to use in errors.
    /// - Parameter choice: The zero-based index of an audio stream, or nil for the best one.
    convenience init(path: String, name: String, stream choice: Int? = nil) throws(ChunkingError) {
        try self.init(url: "file:" + path, protocols: "file", path: path, name: name, stream: choice)
    }

    /// Opens a byte range of a file, such as an archive member.
    convenience init(_ range: Range<Int>, of path: String, name: String) throws(ChunkingError) {
        let url = "subfile,,start,\(range.lowerBound),end,\(range.upperBound),,:file:\(path)"
        try self.init(url: url, protocols: "subfile,file", path: path, name: name, stream: nil)
    }

    private init(
        url: String, protocols: String, path: String, name: String, stream choice: Int?
    ) throws(ChunkingError) {
        self.path = name
        try LibAV.load(for: name)
        av_log_set_level(AV_LOG_QUIET)
        let context = try MediaContainer.open(url, protocols: protocols, path: path, name: name)
        waveHeader = WaveHeader(context)
        waveHeader?.correctCodec(of: context)

        do throws(ChunkingError) {
            guard avformat_find_stream_info(context, nil) >= 0 else {
                throw ChunkingError(
                    .undecodable, path: name, "the streams in this \(Self.formatName(context)) file can't be read",
                    remedy: "check that it plays elsewhere and export it again")
            }
            let audioIndices = Self.audioIndices(in: context)
            let requested = try Self.index(of: choice, in: audioIndices, name: name)
            var decoder: UnsafePointer<AVCodec>?
            let index = av_find_best_stream(context, AVMEDIA_TYPE_AUDIO, requested, -1, &decoder, 0)
            guard index >= 0, let decoder, let stream = context.pointee.streams[Int(index)] else {
                throw Self.noAudioError(context, name: name)
            }
            for other in 0..<Int(context.pointee.nb_streams) where other != Int(index) {
                context.pointee.streams[other]?.pointee.discard = AVDISCARD_ALL
            }
            self.audioStreams = (audioIndices.count, audioIndices.firstIndex(of: index) ?? 0)
            self.context = context
            self.stream = stream
            self.decoder = decoder
        } catch {
            var closing: UnsafeMutablePointer<AVFormatContext>? = context
            avformat_close_input(&closing)
            throw error
        }
    }

    deinit {
        var closing: UnsafeMutablePointer<AVFormatContext>? = context
        avformat_close_input(&closing)
    }

    /// Returns false if the file's header shows a single audio stream. This is far cheaper than opening the streams.
    static func mayHaveSeveralAudioStreams(path: String, name: String) throws(ChunkingError) -> Bool {
        try LibAV.load(for: name)
        av_log_set_level(AV_LOG_QUIET)
        let context = try MediaContainer.open("file:" + path, protocols: "file", path: path, name: name)
        var closing: UnsafeMutablePointer<AVFormatContext>? = context
        defer { avformat_close_input(&closing) }
        return context.pointee.ctx_flags & AVFMTCTX_NOHEADER != 0 || audioIndices(in: context).count > 1
    }

    /// All audio streams, with their speech not yet measured.
    var audioTracks: [AudioTrack] {
        Self.audioIndices(in: context).enumerated().map { position, index in
            func tag(_ key: String) -> String? {
                av_dict_get(context.pointee.streams[Int(index)]?.pointee.metadata, key, nil, 0)
                    .map { String(String(cString: $0.pointee.value).unicodeScalars.prefix(Self.maxTagLength)) }
            }
            let language = tag("language")
            return AudioTrack(
                index: position, title: tag("title") ?? tag("name"), language: language == "und" ? nil : language,
                speechSeconds: 0)
        }
    }

    /// Moves to about this many seconds after the start. If the format cannot seek, reading goes on where it was.
    func seek(to seconds: Double) {
        guard let timestamp = Int64(exactly: ((startSeconds + seconds) * Double(AV_TIME_BASE)).rounded()) else {
            return
        }
        _ = av_seek_frame(context, -1, timestamp, AVSEEK_FLAG_BACKWARD)
    }

    /// The length of the whole file in seconds, which may be an estimate, or nil if it is unknown.
    var containerDuration: Double? {
        context.pointee.duration > 0 ? Double(context.pointee.duration) / Double(AV_TIME_BASE) : nil
    }

    /// A summary for the report, so that the file can be closed early. An MP4 index takes megabytes per hour.
    var description: Description {
        Description(format: "\(Self.formatName(context))/\(codecName)", audioStreams: audioStreams)
    }

    struct Description: Sendable {
        /// The container's short names and the codec's: `mp3/mp3float`, `mov,mp4,m4a,3gp,3g2,mj2/aac`.
        let format: String
        let audioStreams: (count: Int, chosen: Int)
    }

    /// The number of significant bits per sample, for files where the decoder does not report it.
    var validBits: Int32? { waveHeader?.paddedDepth.map { Int32($0.validBits) } }

    /// Whether the header lacks a length, in which case a short last packet is not an error.
    var hasNoLength: Bool { waveHeader?.hasNoLength ?? false }

    var codecName: String { String(cString: decoder.pointee.name) }

    /// The duration that the stream declares, or nil if it is missing or only estimated from the bit rate.
    var declaredDuration: Double? {
        if stream.pointee.duration != LIBAV_NO_TIMESTAMP, stream.pointee.duration > 0,
            context.pointee.duration_estimation_method != AVFMT_DURATION_FROM_BITRATE
        {
            return Double(stream.pointee.duration) * av_q2d(stream.pointee.time_base)
        }
        return nil
    }

    /// The start time of the container's earliest stream. Negative times are encoder priming and are clamped to 0.
    private var startSeconds: Double {
        let start = context.pointee.start_time
        return start == LIBAV_NO_TIMESTAMP ? 0 : max(0, Double(start) / Double(AV_TIME_BASE))
    }

    /// Returns the time of one of the stream's timestamps, in seconds after `startSeconds`.
    func seconds(at timestamp: Int64) -> Double {
        let seconds = Double(timestamp) * av_q2d(stream.pointee.time_base) - startSeconds
        // The container's start is rounded to microseconds, which must not move the first sample away from 0.
        return abs(seconds) < 1 / Double(AV_TIME_BASE) ? 0 : seconds
    }

    /// Whether the format allows timestamp discontinuities, as MPEG transport streams do.
    var mayChangeClock: Bool { context.pointee.iformat.pointee.flags & AVFMT_TS_DISCONT != 0 }

    /// The fraction of the file read so far, 0...1.
    var fractionRead: Double {
        guard let io = context.pointee.pb else { return 0 }
        let size = avio_size(io)
        return size > 0 ? min(1, Double(avio_seek(io, 0, SEEK_CUR)) / Double(size)) : 0
    }

    private static func audioIndices(in context: UnsafeMutablePointer<AVFormatContext>) -> [Int32] {
        (0..<Int32(context.pointee.nb_streams)).filter {
            context.pointee.streams[Int($0)]?.pointee.codecpar.pointee.codec_type == AVMEDIA_TYPE_AUDIO
        }
    }

    /// Maps an index among the audio streams to the container's stream index, or to -1 for the best stream.
    private static func index(of choice: Int?, in audioIndices: [Int32], name: String) throws(ChunkingError) -> Int32 {
        guard let choice, !audioIndices.isEmpty else { return -1 }
        guard audioIndices.indices.contains(choice) else {
            let all: Message = audioIndices.count == 1 ? "only stream 0" : "streams 0 to \(audioIndices.count - 1)"
            throw ChunkingError(
                .invalidSettings, path: name, "there is no audio stream \(choice): it has \(all)",
                remedy: "choose one of them")
        }
        return audioIndices[choice]
    }

    private static func formatName(_ context: UnsafeMutablePointer<AVFormatContext>) -> String {
        String(cString: context.pointee.iformat.pointee.name)
    }

    private static func noAudioError(
        _ context: UnsafeMutablePointer<AVFormatContext>, name: String
    ) -> ChunkingError {
        let types = (0..<Int(context.pointee.nb_streams)).compactMap {
            context.pointee.streams[$0]?.pointee.codecpar.pointee.codec_type
        }
        if formatName(context) == "nistsphere" {
            return ChunkingError(
                .undecodable, path: name,
                "it is a NIST SPHERE file with a sample coding that can't be decoded, such as shortened µ-law",
                remedy: "convert it with `sph2pipe -f wav -p`")
        }
        if types.contains(AVMEDIA_TYPE_AUDIO) {
            return ChunkingError(
                .undecodable, path: name, "no decoder is installed for the audio in this \(formatName(context)) file",
                remedy: "export it as WAV, FLAC, MP3 or AAC")
        }
        let found: Message = types.contains(AVMEDIA_TYPE_VIDEO) ? "only video, no audio stream" : "no audio stream"
        return ChunkingError(.noAudioStream, path: name, "it has \(found)", remedy: "choose a file with sound")
    }
}
