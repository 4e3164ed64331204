import CLibAV
import QuorumCore

/// Loads FFmpeg's libraries and describes their errors.
enum LibAV {
    /// Loads the libraries if necessary. Call it before any FFmpeg function.
    ///
    /// - Parameter name: The file to name in the error.
    static func load(for name: String) throws(ChunkingError) {
        guard let problem = quorum_libav_load() else { return }
        throw ChunkingError(
            .missingLibrary, path: name, "FFmpeg's libraries can't be loaded (\(String(cString: problem)))",
            remedy: """
                install the versions this program was built with; on Debian, libavformat\(LIBAVFORMAT_VERSION_MAJOR), \
                libavcodec\(LIBAVCODEC_VERSION_MAJOR) and libswresample\(LIBSWRESAMPLE_VERSION_MAJOR)
                """)
    }

    /// Returns FFmpeg's description of an error code, such as "Invalid data found when processing input".
    static func message(_ status: Int32) -> String {
        withUnsafeTemporaryAllocation(of: CChar.self, capacity: 256) { buffer in
            av_strerror(status, buffer.baseAddress, buffer.count)
            return String(cString: buffer.baseAddress!)
        }
    }
}
