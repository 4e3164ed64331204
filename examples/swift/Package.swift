// swift-tools-version: 6.2
import PackageDescription

let package = Package(
    name: "QuorumExamples",
    dependencies: [
        // In your own package, use Quorum's git URL and a version, as docs/reference/pipelines/swift.md shows.
        .package(name: "quorum", path: "../..")
    ],
    targets: [
        .executableTarget(
            name: "MeasureSplits",
            dependencies: [
                .product(name: "DataMeasures", package: "quorum"),
                // Needed only for Parquet and Arrow files.
                .product(name: "QuorumArrow", package: "quorum"),
            ]),
        .executableTarget(name: "AggregateVotes", dependencies: [.product(name: "Consensus", package: "quorum")]),
        .executableTarget(name: "ChunkRecording", dependencies: [.product(name: "AudioChunker", package: "quorum")]),
    ]
)
