// Hashing, `parallelMap` and `Partitioned` are used throughout this module and by the modules built on it.
@_exported public import CoreAlgorithms
@_exported public import MapReduce
