internal import CLibAV
internal import DatasetReader
package import PictureAnalysis

/// Decodes the first frame of a picture. No demuxer sees the bytes, so they cannot refer to other files.
package struct FFmpegPictureReader: PictureReading {
    /// TIFF's tag 259 with the one short value 7, in either byte order.
    private static let jpegCompressionTags: [[UInt8]] = [
        [3, 1, 3, 0, 1, 0, 0, 0, 7, 0], [1, 3, 0, 3, 0, 0, 0, 1, 0, 7],
    ]

    package init() {}

    package var obstacle: String? {
        if let problem = quorum_libav_load() {
            return "FFmpeg's libraries can't be loaded (\(String(cString: problem))); "
                + "on Debian, install libavformat\(LIBAVFORMAT_VERSION_MAJOR)"
        }
        av_log_set_level(AV_LOG_QUIET)
        return nil
    }

    package func picture(from bytes: UnsafeRawBufferPointer) throws(PictureProblem) -> Picture {
        guard bytes.count <= PictureProblem.maxBytes else { throw .tooLarge }
        guard let format = PictureFormat(bytes) else { throw .unreadable }
        guard let codec = avcodec_find_decoder(Self.codec(of: format)) else { throw .unsupported }
        var (context, packet, frame) = (avcodec_alloc_context3(codec), av_packet_alloc(), av_frame_alloc())
        defer {
            av_frame_free(&frame)
            av_packet_free(&packet)
            avcodec_free_context(&context)
        }
        guard let decoder = context, let input = packet, let output = frame,
            av_new_packet(input, Int32(bytes.count)) == 0
        else { throw .tooLarge }
        UnsafeMutableRawBufferPointer(start: input.pointee.data, count: bytes.count).copyMemory(from: bytes)
        decoder.pointee.max_pixels = Int64(PictureProblem.maxPixels)
        // Otherwise the missing part of a truncated JPEG is made up. A TIFF would fail for any unknown tag.
        if format != .tiff { decoder.pointee.err_recognition = AV_EF_EXPLODE }
        var status = avcodec_open2(decoder, codec, nil)
        if status >= 0 { status = avcodec_send_packet(decoder, input) }
        if status >= 0 { status = avcodec_receive_frame(decoder, output) }
        switch status {
        case 0...:
            let picture = try Picture(output)
            // FFmpeg returns a black frame for a TIFF with JPEG compression, and no error.
            if format == .tiff, picture.isBlank, Self.jpegCompressionTags.contains(where: { bytes.contains($0) }) {
                throw .unsupported
            }
            return picture
        case LIBAV_ERROR_INVALID_ARGUMENT, LIBAV_ERROR_NO_MEMORY: throw .tooLarge
        case LIBAV_ERROR_NOT_IMPLEMENTED: throw .unsupported
        default:
            // FFmpeg reports animated WebP and several kinds of TIFF as invalid.
            let isAnimated = format == .webp && bytes.dropFirst(30).starts(with: "ANIM".utf8)
            throw isAnimated || format == .tiff ? .unsupported : .unreadable
        }
    }

    /// `packaging/build-ffmpeg.sh` enables the same decoders.
    private static func codec(of format: PictureFormat) -> AVCodecID {
        switch format {
        case .png: AV_CODEC_ID_PNG
        case .jpeg: AV_CODEC_ID_MJPEG
        case .gif: AV_CODEC_ID_GIF
        case .webp: AV_CODEC_ID_WEBP
        case .tiff: AV_CODEC_ID_TIFF
        case .bmp: AV_CODEC_ID_BMP
        case .heif: AV_CODEC_ID_NONE
        }
    }
}
