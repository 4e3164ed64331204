// The samples of a frame: each is a linear prediction from the previous ones, plus a residual.
#pragma once

#include <stdbool.h>

#include "BitReader.h"

/// The limits of FLAC's streamable subset up to 48 kHz.
enum { MAX_BLOCK = 4608, MAX_ORDER = 12 };
/// The number of subframes that are restored at once.
enum { LANES = 4 };

typedef struct {
    int order, shift;
    /// The weights of the previous samples, from the latest back.
    int64_t weights[MAX_ORDER];
} predictor;

typedef struct {
    long count;
    int depth;
    predictor model;
    /// Every sample has a residual, as if silence preceded the frame. They are folded: 0, -1, 1, -2 become 0, 1, 2, 3.
    uint32_t residuals[MAX_BLOCK];
    float samples[MAX_BLOCK];
} subframe;

/// Reads the predictor and the residuals of a subframe whose `count` and `depth` are set.
bool flac_read_subframe(bit_reader *reader, subframe *frame);

/// Writes the samples of `LANES` consecutive subframes, of which some may be empty.
bool flac_restore_subframes(subframe *frames, float *output);

/// Defines `flac_NAME`, which runs the inline function `NAME` as compiled for this processor.
#if defined(__x86_64__)
// Every processor with these three has LZCNT.
#define HAS_AVX2 (__builtin_cpu_supports("avx2") && __builtin_cpu_supports("fma") && __builtin_cpu_supports("bmi2"))
#define EXPORT(name, parameters, arguments)                                                                      \
    __attribute__((target("avx2,fma,bmi2,lzcnt"))) static bool name##_avx2 parameters { return name arguments; } \
    bool flac_##name parameters { return HAS_AVX2 ? name##_avx2 arguments : name arguments; }
#else
#define EXPORT(name, parameters, arguments) \
    bool flac_##name parameters { return name arguments; }
#endif
