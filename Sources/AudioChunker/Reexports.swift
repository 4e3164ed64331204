// The types from `QuorumCore` that this library's API uses. Re-exporting the whole module would also give clients
// names such as `User` and `Job`.
@_exported public import struct QuorumCore.AudioTrack
@_exported public import struct QuorumCore.ChunkingSettings
@_exported public import enum QuorumCore.ChunkingSettingsError
@_exported public import struct QuorumCore.ClipDetails
@_exported public import enum QuorumCore.CutKind
@_exported public import struct QuorumCore.Cutting
@_exported public import enum QuorumCore.MediaKind
@_exported public import enum QuorumCore.QuorumVersion
