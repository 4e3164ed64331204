internal import AudioFeatures
internal import QuorumCore

extension MediaFile {
    /// The recording as a 16-bit mono WAV file.
    ///
    /// - Parameter sampleRate: The rate to resample to, or nil to keep the recording's.
    /// - Parameter chunk: A description of the chunk, for error messages.
    func wav(sampleRate: Int? = nil, chunk: String) throws(ExportError) -> [UInt8] {
        try waveform(sampleRate: sampleRate, chunk: chunk).wavFile
    }

    func waveform(sampleRate: Int?, chunk: String) throws(ExportError) -> Waveform {
        do throws(WaveformError) {
            let decoded = try Waveform(decoding: bytes)
            return try decoded.resampled(to: sampleRate ?? decoded.sampleRate)
        } catch {
            throw ExportError(error, chunk: chunk)
        }
    }

    func excerpt(_ samples: Range<Int>, chunk: String) throws(ExportError) -> MediaFile {
        let file: [UInt8]
        do {
            file = try SoundExcerpt.file(of: samples, in: bytes)
        } catch {
            throw ExportError(error, chunk: chunk)
        }
        return try MediaFile(file, name: "of a segment", chunk: chunk)
    }
}

extension ExportError {
    fileprivate init(_ error: WaveformError, chunk: String) {
        switch error {
        case .undecodable(let reason):
            self.init(
                .badMedia, chunk, "its recording cannot be decoded (\(reason))",
                remedy: "restore the file from a backup of the data folder, then export again")
        case .resamplingFailed(let reason):
            self.init(
                .format, chunk, "its recording cannot be resampled (\(reason))",
                remedy: "check that libsoxr is installed and that there is free memory")
        }
    }
}
