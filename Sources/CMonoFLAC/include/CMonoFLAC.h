// A fast decoder for FLAC files as chunks are stored (RFC 9639): one channel of 16 or 24 bits, in blocks of one size.
//
// It declines other files and damaged ones without a reason. The caller gives those to a general decoder.
#pragma once

#include <stdbool.h>
#include <stdint.h>

typedef struct {
    long rate;
    long depth;
    long samples;
    /// The offset of the first frame, in bytes.
    long start;
} flac_stream;

/// Reads the metadata of a file of `length` bytes.
bool flac_describe(const uint8_t *file, long length, flac_stream *stream);

/// Writes `stream.samples` samples, with full scale at ±1. Verifies each frame's number and checksum.
bool flac_decode(const uint8_t *file, long length, flac_stream stream, float *output);
