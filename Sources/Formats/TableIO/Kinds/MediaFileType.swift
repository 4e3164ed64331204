/// What the extension of a recording, a video or an image says about the file.
///
/// This is the only list of these extensions. `make generate` copies them to the code that cannot ask.
package enum MediaFileType: CaseIterable, Sendable {
    /// Sound, or a container that often holds only sound.
    case recording
    case video
    /// Sound or video under an extension that is rare, or that other files have too, as TypeScript does.
    case possibleRecording
    /// An image that Quorum decodes.
    case image
    case undecodedImage

    /// The extensions of the type, in lower case and without the dot.
    package var extensions: [String] {
        switch self {
        case .recording:
            [
                "aac", "aif", "aiff", "amr", "au", "caf", "flac", "m4a", "mka", "mp3", "mp4", "oga", "ogg", "opus",
                "sph", "wav", "webm", "wma",
            ]
        case .video: ["3gp", "avi", "flv", "m4v", "mkv", "mov", "mpeg", "mpg", "ogv", "wmv"]
        case .possibleRecording: ["ac3", "ape", "m4b", "mp2", "ts", "w64", "weba", "wv"]
        case .image: ["bmp", "gif", "jpeg", "jpg", "png", "tif", "tiff", "webp"]
        case .undecodedImage: ["avif", "dcm", "heic", "nii", "pgm", "ppm", "svg"]
        }
    }

    /// Whether a command that expects recordings should decode the file's sound.
    package var mayHaveSound: Bool {
        switch self {
        case .recording, .video, .possibleRecording: true
        case .image, .undecodedImage: false
        }
    }

    package var isImage: Bool {
        switch self {
        case .image, .undecodedImage: true
        case .recording, .video, .possibleRecording: false
        }
    }

    /// Whether the extension alone shows that a file among others is a medium.
    package var isCertain: Bool {
        switch self {
        case .recording, .video, .image, .undecodedImage: true
        case .possibleRecording: false
        }
    }

    /// The extensions of each media type that the field of a form can show or play.
    package static let extensionsByShownType = [
        "image/png": ["png"], "image/jpeg": ["jpg", "jpeg"], "image/webp": ["webp"], "audio/wav": ["wav"],
        "audio/flac": ["flac"], "audio/ogg": ["ogg", "oga", "opus"], "audio/mpeg": ["mp3"],
        "audio/mp4": ["m4a", "mp4"],
    ]

    private static let typesByExtension = Dictionary(
        uniqueKeysWithValues: allCases.flatMap { type in type.extensions.map { ($0, type) } })

    /// Infers the type from the end of a file's name. Fails for any other file, also for a compressed medium.
    package init?(path: String) { self.init(fileExtension: path.lastExtension) }

    /// - Parameter fileExtension: In lower case and without the dot.
    package init?(fileExtension: String) {
        guard let type = Self.typesByExtension[fileExtension] else { return nil }
        self = type
    }

    /// Infers the type from the end of a file's name, ignoring a compression suffix as in `scan.nii.gz`.
    package init?(ignoringCompressionOf path: String) {
        let suffix = path.lastExtension
        let isCompressed = Compression.streamExtensions.contains(suffix)
        self.init(fileExtension: isCompressed ? Compression.removingSuffix(from: path).lastExtension : suffix)
    }
}
