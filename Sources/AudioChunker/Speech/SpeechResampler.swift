import CLibAV
import QuorumCore

/// Resamples 16-bit mono to 16 kHz floats. The result does not depend on the block size.
final class SpeechResampler {
    private let path: String
    private var resampler: OpaquePointer?
    private var block: [Float] = []

    init(path: String, rate: Int) throws(ChunkingError) {
        self.path = path
        guard rate != SpeechModel.sampleRate else { return }
        try LibAV.load(for: path)
        var (from, to) = (AVChannelLayout(), AVChannelLayout())
        av_channel_layout_default(&from, 1)
        av_channel_layout_default(&to, 1)
        var status = quorum_swr_alloc(
            &resampler, &to, AV_SAMPLE_FMT_FLT, Int32(SpeechModel.sampleRate), &from, AV_SAMPLE_FMT_S16, Int32(rate))
        if status >= 0 { status = swr_init(resampler) }
        guard status >= 0 else { throw failure(status) }
    }

    // At 16 kHz nothing is resampled and FFmpeg may not be loaded.
    deinit { if resampler != nil { swr_free(&resampler) } }

    func process(
        _ samples: UnsafeBufferPointer<Int16>, into sink: (UnsafeBufferPointer<Float>) -> Void
    ) throws(ChunkingError) {
        guard resampler == nil else {
            return try convert(UnsafeRawPointer(samples.baseAddress), Int32(samples.count), into: sink)
        }
        reserve(samples.count)
        for (index, sample) in samples.enumerated() { block[index] = Float(sample) * (1 / 32768) }
        block.withUnsafeBufferPointer { sink(UnsafeBufferPointer(rebasing: $0.prefix(samples.count))) }
    }

    /// Flushes any buffered samples.
    func finish(into sink: (UnsafeBufferPointer<Float>) -> Void) throws(ChunkingError) {
        if resampler != nil { try convert(nil, 0, into: sink) }
    }

    private func convert(
        _ samples: UnsafeRawPointer?, _ count: Int32, into sink: (UnsafeBufferPointer<Float>) -> Void
    ) throws(ChunkingError) {
        reserve(Int(swr_get_out_samples(resampler, count)))
        let written = block.withUnsafeMutableBytes { bytes in
            var source = samples?.assumingMemoryBound(to: UInt8.self)
            var target = bytes.baseAddress?.assumingMemoryBound(to: UInt8.self)
            let capacity = Int32(bytes.count / MemoryLayout<Float>.size)
            return samples == nil
                ? quorum_swr_convert(resampler, &target, capacity, nil, 0)
                : quorum_swr_convert(resampler, &target, capacity, &source, count)
        }
        guard written >= 0 else { throw failure(written) }
        block.withUnsafeBufferPointer { sink(UnsafeBufferPointer(rebasing: $0.prefix(Int(written)))) }
    }

    private func reserve(_ count: Int) {
        if block.count < count { block.append(contentsOf: repeatElement(0, count: count - block.count)) }
    }

    private func failure(_ status: Int32) -> ChunkingError {
        ChunkingError(
            .undecodable, path: path, "its samples can't be resampled to 16 kHz (\(LibAV.message(status)))",
            remedy: "use \(option: .detector, "energy"), or export it at 16 kHz or more")
    }
}
