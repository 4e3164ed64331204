// swift-tools-version: 6.2
import PackageDescription

/// Set by `scripts/build.sh debug`, whose build the tests and the demo share.
let isTestBuild = Context.environment["QUORUM_TEST_BUILD"] != nil

let strict: [SwiftSetting] =
    [
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("MemberImportVisibility"),
        .enableUpcomingFeature("InternalImportsByDefault"),
    ] + (isTestBuild ? [.define("TEST_BUILD")] : [])

/// For the modules in which tests spend most of their time. The test build optimises them and keeps their assertions.
/// Only a frontend flag overrides the script's `-Onone`. SwiftPM can refuse a dependency that has unsafe flags.
let computeHeavy: [SwiftSetting] =
    isTestBuild ? strict + [.unsafeFlags(["-Xfrontend", "-O", "-assert-config", "Debug"])] : strict

let package = Package(
    name: "Quorum",
    products: [
        .executable(name: "quorum", targets: ["quorum"]),
        .library(name: "QuorumArrow", type: .dynamic, targets: ["ArrowLibrary"]),
        .library(name: "QuorumHeap", type: .dynamic, targets: ["HeapLibrary"]),
        .library(name: "AudioChunker", targets: ["AudioChunker"]),
        .library(name: "AudioMeasures", targets: ["AudioMeasures"]),
        .library(name: "Consensus", targets: ["Consensus"]),
        .library(name: "DataMeasures", targets: ["DataMeasures"]),
        .library(name: "DatasetReader", targets: ["DatasetReader"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.0"),
        .package(url: "https://github.com/apple/swift-crypto", from: "4.5.0"),
        .package(url: "https://github.com/apple/swift-distributed-tracing", from: "1.7.3"),
        .package(url: "https://github.com/apple/swift-http-types", from: "1.5.0"),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.0"),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.0"),
        .package(url: "https://github.com/groue/GRDB.swift", from: "7.10.0"),
        .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.0"),
        .package(url: "https://github.com/jpsim/Yams", from: "6.2.0"),
        .package(url: "https://github.com/swift-server/async-http-client.git", from: "1.37.0"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
        .package(url: "https://github.com/swiftlang/swift-subprocess", from: "1.0.0"),
        .package(url: "https://github.com/vapor/jwt-kit", from: "5.7.0"),
    ],
    targets: [
        // The domain's value types; no I/O.
        .target(name: "QuorumCore", swiftSettings: computeHeavy),

        // Loads shared libraries on first use.
        .target(name: "CDynamicLoad", linkerSettings: [.linkedLibrary("dl")]),

        // Output files, scratch folders, atomic writes, file hashes and tar archives.
        .target(name: "CSystemCalls"),
        .target(name: "DurableFiles", dependencies: ["CSystemCalls"], swiftSettings: strict),
        .target(
            name: "FileHashing", dependencies: ["QuorumCore", .product(name: "Crypto", package: "swift-crypto")],
            swiftSettings: strict),
        .target(name: "Tar", swiftSettings: strict),
        .systemLibrary(name: "CZlib", pkgConfig: "zlib"),

        // HeapLibrary replaces malloc, so no target links it: CFileHeap preloads it into runs with a memory limit.
        .target(name: "HeapLibrary", publicHeadersPath: ".", cSettings: [.headerSearchPath("../CFileHeap/include")]),
        .target(name: "CFileHeap", dependencies: ["CDynamicLoad"]),
        .target(name: "BoundedMemory", dependencies: ["CFileHeap", "CSystemCalls"], swiftSettings: strict),

        // Pure algorithms: hashing and sorting, statistics, text similarity, votes to labels.
        .target(name: "CoreAlgorithms", swiftSettings: computeHeavy),
        .target(name: "Statistics", dependencies: ["QuorumCore", "CoreAlgorithms"], swiftSettings: computeHeavy),
        .target(name: "CMinHash"),
        .target(
            name: "TextSimilarity", dependencies: ["QuorumCore", "CoreAlgorithms", "CMinHash"],
            swiftSettings: computeHeavy),
        .target(
            name: "Consensus", dependencies: ["QuorumCore", "CoreAlgorithms", "Statistics", "TextSimilarity"],
            swiftSettings: computeHeavy
        ),

        // Nearest neighbours among embeddings or weighted words, and the rewordings among them.
        .target(
            name: "SemanticSimilarity", dependencies: ["CMatrix", "CoreAlgorithms", "TextSimilarity"],
            swiftSettings: computeHeavy),

        // Cross-validated classifiers, and the labels that they doubt.
        .target(
            name: "LabelModels",
            dependencies: ["CoreAlgorithms", "SemanticSimilarity", "Statistics", "TextSimilarity"],
            swiftSettings: computeHeavy),

        // Error rates and F1 of predictions, with intervals and paired tests.
        .target(name: "Scoring", dependencies: ["QuorumCore", "Consensus", "Statistics"], swiftSettings: computeHeavy),

        // Combines and scores whole files of speaker turns.
        .target(name: "Diarisation", dependencies: ["QuorumCore", "Consensus"], swiftSettings: computeHeavy),

        // Finds when each word of an untimed text is read.
        .target(name: "TextAlignment", dependencies: ["QuorumCore", "Consensus"], swiftSettings: computeHeavy),

        // Computations that run in one process, or as rounds of tasks on a cluster.
        .target(name: "CBOR", swiftSettings: computeHeavy),
        .target(
            name: "MapReduce", dependencies: ["QuorumCore", "CBOR", "CoreAlgorithms", "DurableFiles"],
            swiftSettings: computeHeavy),

        // Tables: Parquet, Arrow, CSV, JSON, Excel, compressed or not.
        .systemLibrary(name: "CParquet", pkgConfig: "parquet"),
        // A separate shared library, which CArrow loads on first use.
        .target(
            name: "ArrowLibrary", dependencies: ["CParquet"], publicHeadersPath: ".",
            cxxSettings: [.headerSearchPath("../CArrow/include")]),
        .target(name: "CArrow", dependencies: ["CDynamicLoad"]),
        .target(name: "CArchive", dependencies: ["CDynamicLoad"]),
        .target(name: "CExpat", dependencies: ["CDynamicLoad"]),
        .target(
            name: "TableIO", dependencies: ["QuorumCore", "CArchive", "CArrow", "CExpat", "CICU", "Tar"],
            swiftSettings: strict),

        // The text of Markdown, HTML, DOCX and PDF files.
        .target(
            name: "CMarkdown",
            linkerSettings: [.linkedLibrary("cmark-gfm"), .linkedLibrary("cmark-gfm-extensions")]),
        .systemLibrary(name: "CLibXML", pkgConfig: "libxml-2.0"),
        .target(name: "CPDFium", dependencies: ["CDynamicLoad"]),
        .target(
            name: "Documents", dependencies: ["CLibXML", "CMarkdown", "CPDFium", "TableIO"], swiftSettings: computeHeavy
        ),

        // Timed transcripts and captions.
        .target(
            name: "Transcripts", dependencies: ["QuorumCore", "CICU", "Documents", "TableIO"],
            swiftSettings: computeHeavy),

        // Media: decode, cut at pauses, write chunks.
        .target(name: "CLibAV", dependencies: ["CDynamicLoad"]),
        .systemLibrary(name: "CSndfile", pkgConfig: "sndfile"),
        .target(name: "CICU", linkerSettings: [.linkedLibrary("icuuc"), .linkedLibrary("icui18n")]),
        .target(name: "CMatrix"),
        .target(
            name: "AudioChunker",
            dependencies: [
                "QuorumCore", "CICU", "CLibAV", "CMatrix", "CSndfile", "CSystemCalls", "Documents", "DurableFiles",
                "FileHashing",
                "TableIO", "Transcripts",
            ],
            swiftSettings: computeHeavy
        ),

        // Model inputs from recordings: resampling, Whisper's log-mel spectrogram, wav2vec2's waveform.
        .target(name: "CSoxr", dependencies: ["CDynamicLoad"]),
        .systemLibrary(name: "CFLAC", pkgConfig: "flac"),
        .target(name: "AudioFeatures", dependencies: ["CFLAC", "CSndfile", "CSoxr"], swiftSettings: computeHeavy),

        // Infers splits, column roles and value types.
        .target(
            name: "DatasetReader",
            dependencies: [
                "QuorumCore", "CoreAlgorithms", "FileHashing", "MapReduce", "TableIO", "TextSimilarity",
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "Yams", package: "Yams"),
            ],
            swiftSettings: strict
        ),

        // Random tables with planted duplicates and leaks.
        .target(
            name: "DataGenerator",
            dependencies: [
                "QuorumCore", "CoreAlgorithms", "DatasetReader", "DurableFiles", "Statistics", "TableIO",
                .product(name: "Yams", package: "Yams"),
            ],
            swiftSettings: strict
        ),

        // Levels, loudness and fingerprints of decoded audio.
        .target(name: "CSignal"),
        .target(
            name: "AudioAnalysis",
            dependencies: [
                "CoreAlgorithms", "CSignal", "Statistics", .product(name: "Crypto", package: "swift-crypto"),
            ],
            swiftSettings: computeHeavy),

        // Perceptual hashes and the search for copies. Only the decoder needs FFmpeg.
        .target(name: "PictureAnalysis", dependencies: ["QuorumCore", "CoreAlgorithms"], swiftSettings: computeHeavy),
        .target(
            name: "PictureDecoder", dependencies: ["CLibAV", "DatasetReader", "PictureAnalysis"],
            swiftSettings: computeHeavy),

        // Dataset checks and their report.
        .target(name: "CLanguages", dependencies: ["CDynamicLoad"]),
        .target(
            name: "DataMeasures",
            dependencies: [
                "QuorumCore", "AudioAnalysis", "CICU", "CLanguages", "Consensus", "CoreAlgorithms", "CSystemCalls",
                "DatasetReader", "DurableFiles", "LabelModels", "MapReduce", "PictureAnalysis", "SemanticSimilarity",
                "Statistics",
                "TableIO",
                "Scoring", "TextSimilarity",
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "Yams", package: "Yams"),
            ],
            resources: [.embedInCode("Writers/HTML/report.css")],
            swiftSettings: strict
        ),

        // The decoder for the audio checks. It is separate so that DataMeasures builds without FFmpeg.
        .target(
            name: "AudioMeasures", dependencies: ["AudioChunker", "DataMeasures", "DatasetReader"],
            swiftSettings: strict),

        // Exports trace spans.
        .target(
            name: "OTLPTracing",
            dependencies: [
                "QuorumCore", "OutboundHTTP",
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "Tracing", package: "swift-distributed-tracing"),
            ],
            swiftSettings: strict
        ),

        // Requests to URLs that users choose, and retries.
        .target(
            name: "OutboundHTTP",
            dependencies: [
                "QuorumCore",
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ],
            swiftSettings: strict
        ),

        // Runs a model in a Python child process.
        .target(
            name: "ModelRuntime", dependencies: ["DatasetReader"], resources: [.embedInCode("host.py")],
            swiftSettings: strict),

        // Reads Label Studio's labeling configurations.
        .target(name: "LabelStudioXML", dependencies: ["CExpat"], swiftSettings: strict),

        // Gets predictions from model servers or a local Whisper, within limits of rate and spending.
        .target(
            name: "ModelClient",
            dependencies: [
                "QuorumCore", "AudioFeatures", "Consensus", "DatasetReader", "LabelStudioXML", "ModelRuntime",
                "OutboundHTTP", "Transcripts",
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
            ],
            resources: [
                .embedInCode("Whisper/transcribe.py"), .embedInCode("Whisper/whisper_model.py"),
                .embedInCode("Whisper/whisper_timing.py"),
            ],
            swiftSettings: strict
        ),

        // Embeddings from columns, NumPy files and models, and their cache.
        .target(
            name: "VectorSources",
            dependencies: [
                "QuorumCore", "CoreAlgorithms", "DatasetReader", "DurableFiles", "ModelClient", "ModelRuntime",
                "SemanticSimilarity", "TableIO",
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "GRDB", package: "GRDB.swift"),
            ],
            resources: [.embedInCode("Models/embed.py")],
            swiftSettings: computeHeavy
        ),

        // Files by key: a folder, or S3-compatible storage.
        .target(
            name: "MediaStorage",
            dependencies: [
                "QuorumCore", "DurableFiles", "FileHashing", "OutboundHTTP",
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ],
            swiftSettings: strict
        ),

        // The only module with SQL.
        .target(name: "CPostgres", dependencies: ["CDynamicLoad"]),
        .target(name: "CSQLiteSettings", linkerSettings: [.linkedLibrary("sqlite3")]),
        .target(
            name: "LabelStore",
            dependencies: [
                "QuorumCore", "Consensus", "CPostgres", "CSQLiteSettings",
                .product(name: "GRDB", package: "GRDB.swift"),
                .product(name: "GRDBSQLite", package: "GRDB.swift"),
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "Tracing", package: "swift-distributed-tracing"),
            ],
            swiftSettings: strict
        ),

        // Frozen versions to shards.
        .target(
            name: "Exporter",
            dependencies: [
                "QuorumCore", "AudioFeatures", "CICU", "Consensus", "CoreAlgorithms", "CSystemCalls", "CZlib",
                "DurableFiles", "FileHashing", "LabelStore", "MediaStorage", "Statistics", "TableIO", "Tar",
                .product(name: "Crypto", package: "swift-crypto"),
            ],
            swiftSettings: strict
        ),

        // Delivers finished exports: archives, S3, the Hugging Face Hub, and records for other tools.
        .target(
            name: "Publishing",
            dependencies: [
                "QuorumCore", "CZlib", "DurableFiles", "Exporter", "FileHashing", "MediaStorage", "OutboundHTTP", "Tar",
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "Yams", package: "Yams"),
            ],
            swiftSettings: strict
        ),

        // Imports items, predictions and answers.
        .target(
            name: "Importer",
            dependencies: [
                "QuorumCore", "Consensus", "DatasetReader", "FileHashing", "LabelStore", "TableIO", "Transcripts",
                "Documents", "DurableFiles", "TextAlignment",
                .product(name: "Crypto", package: "swift-crypto"),
            ],
            swiftSettings: strict
        ),

        // The rules and the JSON that the API and the commands share.
        .target(
            name: "LabelServices",
            dependencies: [
                "QuorumCore", "CMarkdown", "Consensus", "Exporter", "LabelStore", "MediaStorage", "OutboundHTTP",
                "DatasetReader", "SemanticSimilarity", "TableIO", "TextSimilarity",
                "LabelStudioXML",
                .product(name: "Yams", package: "Yams"),
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "CryptoExtras", package: "swift-crypto"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ],
            swiftSettings: strict
        ),

        // Jobs, model runs, webhook deliveries, housekeeping and backups.
        .target(
            name: "LabelWorker",
            dependencies: [
                "QuorumCore", "AudioChunker", "DurableFiles", "Exporter", "FileHashing", "LabelServices", "LabelStore",
                "DatasetReader", "MediaStorage", "ModelClient", "OutboundHTTP", "Publishing", "TableIO",
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "_NIOFileSystem", package: "swift-nio"),
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
                .product(name: "Subprocess", package: "swift-subprocess"),
                .product(name: "Tracing", package: "swift-distributed-tracing"),
                .product(name: "UnixSignals", package: "swift-service-lifecycle"),
            ],
            swiftSettings: strict
        ),

        // Cuts and stores an import's recordings. It is separate so that Importer builds without FFmpeg.
        .target(
            name: "AudioImport",
            dependencies: [
                "QuorumCore", "AudioChunker", "CoreAlgorithms", "DurableFiles", "FileHashing", "Importer",
                "LabelServices", "LabelStore",
                "LabelWorker", "MediaStorage",
            ],
            swiftSettings: strict
        ),

        // Offers recordings to a model's server on this machine.
        .target(
            name: "LoopbackAudio",
            dependencies: [
                "LabelServices",
                .product(name: "Hummingbird", package: "hummingbird"),
                .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "NIOCore", package: "swift-nio"),
            ],
            swiftSettings: strict
        ),

        // The HTTP API and the pages.
        .target(
            name: "LabelServer",
            dependencies: [
                "QuorumCore", "Consensus", "CZlib", "DurableFiles", "Exporter", "FileHashing", "LabelServices",
                "LabelStore", "LabelWorker", "MediaStorage", "ModelClient", "OTLPTracing", "OutboundHTTP", "Publishing",
                "DatasetReader", "LabelStudioXML", "SemanticSimilarity", "Statistics", "TableIO", "TextSimilarity",
                .product(name: "Hummingbird", package: "hummingbird"),
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "JWTKit", package: "jwt-kit"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "_NIOFileSystem", package: "swift-nio"),
                .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
                .product(name: "UnixSignals", package: "swift-service-lifecycle"),
            ],
            swiftSettings: strict
        ),

        // Argument parsing and composition only.
        .executableTarget(
            name: "quorum",
            dependencies: [
                "QuorumCore", "AudioChunker", "AudioImport", "AudioMeasures", "BoundedMemory", "Consensus",
                "PictureAnalysis", "PictureDecoder",
                "AudioAnalysis", "AudioFeatures", "CoreAlgorithms",
                "CSystemCalls", "DataGenerator", "DataMeasures", "DatasetReader", "DurableFiles", "Exporter",
                "Importer", "LabelServer", "LabelServices", "LabelStore", "LabelWorker", "LoopbackAudio", "MapReduce",
                "MediaStorage", "ModelClient", "OTLPTracing", "OutboundHTTP", "Publishing", "TableIO", "Documents",
                "Diarisation", "SemanticSimilarity", "TextAlignment", "VectorSources",
                "Transcripts",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "Yams", package: "Yams"),
            ],
            swiftSettings: strict
        ),

        .testTarget(name: "DurableFilesTests", dependencies: ["DurableFiles"], swiftSettings: strict),
        .testTarget(name: "FileHashingTests", dependencies: ["FileHashing"], swiftSettings: strict),
        .testTarget(
            name: "ModelClientTests", dependencies: ["ModelClient", "OutboundHTTP", "QuorumCore"], swiftSettings: strict
        ),
        .testTarget(name: "MapReduceTests", dependencies: ["CBOR", "MapReduce", "QuorumCore"], swiftSettings: strict),
        .testTarget(
            name: "TextSimilarityTests", dependencies: ["TextSimilarity", "QuorumCore"], swiftSettings: strict),
        .testTarget(
            name: "ConsensusTests", dependencies: ["QuorumCore", "Consensus", "Statistics", "TextSimilarity"],
            exclude: ["Fixtures"],
            swiftSettings: strict),
        .testTarget(
            name: "MediaStorageTests", dependencies: ["MediaStorage", "QuorumCore"], exclude: ["Fixtures"],
            swiftSettings: strict),
        .testTarget(
            name: "OTLPTracingTests",
            dependencies: ["OTLPTracing", .product(name: "Tracing", package: "swift-distributed-tracing")],
            swiftSettings: strict),
        .testTarget(
            name: "TableIOTests", dependencies: ["TableIO", "QuorumCore"], exclude: ["Fixtures"], swiftSettings: strict),
        .testTarget(
            name: "DatasetReaderTests", dependencies: ["DatasetReader", "TableIO"], swiftSettings: strict),
        .testTarget(
            name: "AudioChunkerTests", dependencies: ["AudioChunker", "QuorumCore"], exclude: ["Fixtures"],
            swiftSettings: strict),
        .testTarget(
            name: "DataMeasuresTests",
            dependencies: [
                "QuorumCore", "CoreAlgorithms", "DataMeasures", "DatasetReader", "TableIO", "TextSimilarity",
            ], swiftSettings: strict),
        .testTarget(
            name: "LabelStoreTests",
            dependencies: [
                "Exporter", "LabelStore", "QuorumCore",
                .product(name: "Subprocess", package: "swift-subprocess"),
            ],
            exclude: ["Fixtures"], swiftSettings: strict),
        .testTarget(
            name: "ImporterTests",
            dependencies: ["QuorumCore", "Importer", "LabelStore", "TableIO"], exclude: ["Fixtures"],
            swiftSettings: strict),
        .testTarget(
            name: "ExporterTests",
            dependencies: [
                "QuorumCore", "Exporter", "LabelStore", "TableIO", "Tar",
                .product(name: "Crypto", package: "swift-crypto"),
            ],
            swiftSettings: strict
        ),
        .testTarget(
            name: "LabelServerTests",
            dependencies: [
                "QuorumCore", "Consensus", "LabelServer", "LabelServices", "LabelStore", "LabelWorker", "MediaStorage",
                "OutboundHTTP", "quorum",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "CryptoExtras", package: "swift-crypto"),
                .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "Hummingbird", package: "hummingbird"),
                .product(name: "HummingbirdTesting", package: "hummingbird"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "NIOCore", package: "swift-nio"),
            ],
            swiftSettings: strict
        ),
    ],
    swiftLanguageModes: [.v6],
    cxxLanguageStandard: .cxx20
)

// SwiftPM's test discovery reads the index store, which `scripts/build.sh` turns off for all other targets.
if let indexStore = Context.environment["QUORUM_TEST_INDEX"] {
    for target in package.targets where target.isTest {
        target.swiftSettings?.append(.unsafeFlags(["-index-store-path", indexStore, "-index-ignore-system-modules"]))
    }
}
