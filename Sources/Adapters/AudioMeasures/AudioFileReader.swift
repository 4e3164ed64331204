import AudioChunker
public import DataMeasures
public import DatasetReader

/// Lets `DataMeasures` decode recordings with the chunker's decoder.
///
///     let report = Measures.run(dataset, settings: MeasureSettings(audio: AudioFileReader()))
public struct AudioFileReader: AudioReading {
    public init() {}

    public func read(_ recording: Recording, _ body: (AudioBlock) -> Void) throws(DatasetError) {
        let (source, name): (SampleReader.Location, String) =
            switch recording {
            case .file(let path): (.file(path), path)
            case .section(let path, let range): (.section(of: path, range), "\(path), byte \(range.lowerBound)")
            case .bytes(let bytes): (.bytes(bytes), "the recording")
            }
        do {
            try SampleReader.read(source, name: name) { samples, channels, rate in
                body(AudioBlock(samples: samples, channels: channels, rate: rate))
            }
        } catch {
            throw DatasetError(error.code.rawValue, error.path, error.reason)
        }
    }
}
