// The type from `Statistics` that is part of this library's public API.
@_exported public import struct Statistics.ProportionInterval
