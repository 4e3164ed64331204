// Clang's generic vectors, which become SSE2 or NEON instructions.
#pragma once
#include <stdbool.h>
#include <stdint.h>

enum { WIDTH = 16 };

typedef uint8_t Bytes __attribute__((vector_size(WIDTH), aligned(1), may_alias));
/// The result of a comparison: -1 in each lane that matches, and 0 in the others.
typedef signed char Matches __attribute__((vector_size(WIDTH)));

extern bool scans_are_scalar;

/// The last offset at which a vector may be loaded. It is negative if there is none.
static inline long last_vector(long count) { return scans_are_scalar ? -1 : count - WIDTH; }

static inline Bytes load(const uint8_t *bytes) { return *(const Bytes *)bytes; }

static inline Matches within(Bytes bytes, uint8_t first, uint8_t last) { return bytes - first <= (uint8_t)(last - first); }

static inline bool is_within(uint8_t byte, uint8_t first, uint8_t last) { return byte >= first && byte <= last; }

/// One bit for each lane, starting with the lowest.
static inline uint32_t bits(Matches matches) {
    typedef bool Bits __attribute__((ext_vector_type(WIDTH)));
    return __builtin_bit_cast(uint16_t, __builtin_convertvector(matches < 0, Bits));
}

static inline int count_of(Matches matches) { return -__builtin_reduce_add(matches); }
