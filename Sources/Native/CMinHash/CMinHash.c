// The inner loops of MinHash. They are written in C because Swift cannot compile a function for several CPU targets.
#include "CMinHash.h"

typedef uint32_t vector __attribute__((vector_size(64), aligned(4)));

enum { LANES = 16, VECTORS = MINHASH_BATCH / LANES };

/// Works on one batch of permutations at a time, so that their parameters and minima stay in registers.
static inline __attribute__((always_inline)) void sign(
    const uint32_t *hashes, long count, const uint32_t *multipliers, const uint32_t *keys, bool uses_xor,
    uint32_t *signature, long length) {
    for (long first = 0; first < length; first += MINHASH_BATCH) {
        vector minimum[VECTORS], multiplier[VECTORS], key[VECTORS];
        for (int v = 0; v < VECTORS; v++) {
            minimum[v] = ~(vector){0};
            multiplier[v] = *(const vector *)(multipliers + first + v * LANES);
            key[v] = *(const vector *)(keys + first + v * LANES);
        }
        if (uses_xor) {
            for (long i = 0; i < count; i++)
                for (int v = 0; v < VECTORS; v++)
                    minimum[v] = __builtin_elementwise_min((hashes[i] ^ key[v]) * multiplier[v], minimum[v]);
        } else {
            for (long i = 0; i < count; i++)
                for (int v = 0; v < VECTORS; v++)
                    minimum[v] = __builtin_elementwise_min(hashes[i] * multiplier[v] + key[v], minimum[v]);
        }
        for (int v = 0; v < VECTORS; v++) *(vector *)(signature + first + v * LANES) = minimum[v];
    }
}

#if defined(__x86_64__)
__attribute__((target("avx2"))) static void sign_avx2(
    const uint32_t *hashes, long count, const uint32_t *multipliers, const uint32_t *keys, bool uses_xor,
    uint32_t *signature, long length) {
    sign(hashes, count, multipliers, keys, uses_xor, signature, length);
}

__attribute__((target("avx512f"), min_vector_width(512))) static void sign_avx512(
    const uint32_t *hashes, long count, const uint32_t *multipliers, const uint32_t *keys, bool uses_xor,
    uint32_t *signature, long length) {
    sign(hashes, count, multipliers, keys, uses_xor, signature, length);
}
#endif

void minhash_sign(
    const uint32_t *hashes, long count, const uint32_t *multipliers, const uint32_t *keys, bool uses_xor,
    uint32_t *signature, long length) {
#if defined(__x86_64__)
    if (__builtin_cpu_supports("avx512f")) return sign_avx512(hashes, count, multipliers, keys, uses_xor, signature, length);
    if (__builtin_cpu_supports("avx2")) return sign_avx2(hashes, count, multipliers, keys, uses_xor, signature, length);
#endif
    sign(hashes, count, multipliers, keys, uses_xor, signature, length);
}

int minhash_equal_bytes(const uint8_t *a, const uint8_t *b) {
    int equal = 0;
    for (int i = 0; i < MINHASH_SKETCH_BYTES; i++) equal += a[i] == b[i];
    return equal;
}
