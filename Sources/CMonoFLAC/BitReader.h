// Reads big-endian fields of any width. Zeros follow the last byte, so a caller checks `position` only at the end.
#pragma once

#include <stdint.h>
#include <string.h>

#define INLINE static inline __attribute__((always_inline))

typedef struct {
    const uint8_t *bytes;
    long length;
    /// In bits.
    long position;
} bit_reader;

enum { PEEKED_BITS = 57 };

/// The next bits, from the highest down. Zeros follow the valid ones, of which there are at least `PEEKED_BITS`.
INLINE uint64_t peek(const bit_reader *reader) {
    long first = reader->position >> 3;
    uint64_t bits = 0;
    if (__builtin_expect(first + 8 <= reader->length, 1)) {
        memcpy(&bits, reader->bytes + first, 8);
        bits = __builtin_bswap64(bits);
    } else {
#pragma clang loop vectorize(disable) unroll(disable)
        for (long i = first; i < reader->length; i++) bits |= (uint64_t)reader->bytes[i] << (56 - 8 * (i - first));
    }
    return bits << (reader->position & 7);
}

INLINE long read_unsigned(bit_reader *reader, int width) {
    uint64_t bits = peek(reader);
    reader->position += width;
    return bits >> 1 >> (63 - width);
}

INLINE long read_signed(bit_reader *reader, int width) {
    long value = read_unsigned(reader, width), sign = 1L << width >> 1;
    return (value ^ sign) - sign;
}

/// Counts the zeros before the next one.
INLINE long read_unary(bit_reader *reader) {
    long start = reader->position;
    uint64_t bits;
    while ((bits = peek(reader)) == 0 && reader->position < 8 * reader->length) reader->position += PEEKED_BITS;
    reader->position += __builtin_clzll(bits | 1) + 1;
    return reader->position - 1 - start;
}
