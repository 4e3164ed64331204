import AudioChunker
import Foundation
import TestSupport
import Testing

/// Quirks of files that come from recorders, pipes and concatenation.
@Suite struct RecorderTests {
    /// The samples of all chunks, one after the other.
    private func samples(_ manifest: ChunkManifest, in space: Workspace) throws -> [Int16] {
        try manifest.audio.flatMap { try FFmpeg.samples(of: space.file("out/" + $0.path)) }
    }

    // MARK: - Bits

    /// Builds a WAVEFORMATEXTENSIBLE file with separate stored and valid bit counts.
    private func wav(_ samples: [Int16], bits: Int, validBits: Int) -> Data {
        var data = Data()
        func append(_ value: some FixedWidthInteger) {
            withUnsafeBytes(of: value.littleEndian) { data.append(contentsOf: $0) }
        }
        let bytes = samples.count * bits / 8
        data += Array("RIFF".utf8)
        append(UInt32(60 + bytes))
        data += Array("WAVEfmt ".utf8)
        append(UInt32(40))
        for field in [0xFFFE, 1] { append(UInt16(field)) }
        for field in [Signal.rate, Signal.rate * bits / 8] { append(UInt32(field)) }
        for field in [bits / 8, bits, 22, validBits] { append(UInt16(field)) }
        append(UInt32(4))
        // KSDATAFORMAT_SUBTYPE_PCM.
        data += [1, 0, 0, 0, 0, 0, 0x10, 0, 0x80, 0, 0, 0xAA, 0, 0x38, 0x9B, 0x71]
        data += Array("data".utf8)
        append(UInt32(bytes))
        for sample in samples {
            withUnsafeBytes(of: (Int32(sample) << 16).littleEndian) { data.append(contentsOf: $0.suffix(bits / 8)) }
        }
        return data
    }

    @Test(.slow, arguments: [(32, 24), (32, 20), (32, 16), (24, 20), (24, 16), (32, 32)])
    func paddedSamples(bits: Int, validBits: Int) async throws {
        let space = try Workspace()
        let expected = Signal.talk(words: 3).wav.dropFirst(44).samples
        let path = try space.write("talk.wav", wav(expected, bits: bits, validBits: validBits))
        let manifest = try await space.chunk(path)
        #expect(manifest.source.duration == Double(expected.count) / Double(Signal.rate))
        #expect(manifest.source.warnings.isEmpty)
        let found = try samples(manifest, in: space)
        // With more than 16 valid bits, dither may change a sample by 1 LSB.
        #expect(found.count == expected.count)
        #expect(zip(found, expected).allSatisfy { abs(Int($0) - Int($1)) <= (validBits > 16 ? 1 : 0) })
    }

    /// Programs that write to a pipe cannot seek back to fill in the length.
    @Test(.slow, arguments: [0xFFFF_FFFF, 0x7FFF_FFFF, 0x7FFF_F000, 0x8000_0000, 0] as [UInt32])
    func placeholderLengths(length: UInt32) async throws {
        let space = try Workspace()
        var wav = Signal.talk(words: 3).wav
        let expected = wav.dropFirst(44).samples
        for offset in [4, 40] {
            wav.replaceSubrange(offset..<offset + 4, with: withUnsafeBytes(of: length.littleEndian) { Data($0) })
        }
        let manifest = try await space.chunk(try space.write("piped.wav", wav))
        #expect(manifest.source.warnings.isEmpty && manifest.source.decoderErrors.isEmpty)
        #expect(try samples(manifest, in: space) == expected)
    }

    // MARK: - Clocks

    @Test(
        .slow,
        arguments: [
            ("a.ogg", ["-c:a", "libvorbis"]), ("a.opus", ["-c:a", "libopus"]), ("a.oga", ["-c:a", "flac"]),
            ("a.ts", ["-c:a", "aac"]), ("a.mpg", ["-c:a", "mp2"]),
        ] as [(String, [String])])
    func timelineContinuesAcrossConcatenatedFiles(_ name: String, _ codec: [String]) async throws {
        let space = try Workspace()
        var joined = Data()
        for words in [6, 2, 4] {
            let wav = try space.write("part.wav", Signal.talk(words: words).wav)
            try FFmpeg.run(["-i", wav] + codec + [space.file(name)])
            joined += try Data(contentsOf: URL(fileURLWithPath: space.file(name)))
        }
        let manifest = try await space.chunk(try space.write("joined-" + name, joined))
        #expect(manifest.source.warnings.count { $0.contains("starts again") } == 2)
        for (chunk, next) in zip(manifest.audio, manifest.audio.dropFirst()) {
            #expect(chunk.start < chunk.end && abs(next.start - chunk.end) < 0.06)
        }
        let duration = try #require(manifest.source.duration)
        #expect(abs(try #require(manifest.audio.last).end - duration) < 0.15)
        #expect(try samples(manifest, in: space) == FFmpeg.samples(of: space.file("joined-" + name), exactly: true))
    }

    // MARK: - Channels

    /// Polarity detection buffers the first second, which spans many packets in these formats.
    @Test(arguments: ["stereo.mp3", "stereo.flac"])
    func downmixingDoesNotShiftTimes(_ name: String) async throws {
        let space = try Workspace()
        let wav = try space.write("talk.wav", Signal.talk(words: 4).wav)
        try FFmpeg.run(["-i", wav, "-ac", "2", "-ar", "44100", space.file(name)])
        let manifest = try await space.chunk(space.file(name))
        #expect(manifest.source.warnings.isEmpty)
        let last = try #require(manifest.audio.last)
        #expect(abs(last.end - Double(last.endSample) / 44_100) < 0.002)
    }

    @Test(
        .slow,
        arguments: [("call.wav", []), ("deep.wav", ["-c:a", "pcm_s24le"]), ("call.mp3", [])] as [(String, [String])])
    func channelsWithOppositePolarity(_ name: String, _ codec: [String]) async throws {
        let space = try Workspace()
        let wav = try space.write("talk.wav", Signal.talk(words: 4).wav)
        try FFmpeg.run(["-i", wav, "-af", "adelay=1500,pan=stereo|c0=0.8*c0|c1=-0.7*c0"] + codec + [space.file(name)])
        let manifest = try await space.chunk(space.file(name))
        #expect(manifest.source.warnings.contains { $0.contains("opposite polarity") })
        let expected = try FFmpeg.run(
            ["-i", space.file(name), "-af", "pan=mono|c0=0.5*c0-0.5*c1", "-f", "s16le", "-"]
        ).samples
        let found = try samples(manifest, in: space)
        #expect(found.count == expected.count)
        // Before there is sound both mixes are silence.
        #expect(zip(found, expected).allSatisfy { abs(Int($0) - Int($1)) <= 40 })
        #expect(zip(found, expected).dropFirst(Signal.rate * 2).allSatisfy { abs(Int($0) - Int($1)) <= 2 })
    }
}
