// Clients that measure datasets also read them, so `DatasetReader` is re-exported.
@_exported public import DatasetReader

@_exported public import struct Statistics.ProportionInterval
