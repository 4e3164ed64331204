// Restores samples from residuals. Each waits for the previous one, so the lanes of a vector hold different frames.
//
// No sum needs more than 48 bits, so doubles are exact, with or without fused multiply-add.
#include "Subframe.h"

#define UNROLLED _Pragma("clang loop unroll(full)")

typedef double doubles __attribute__((vector_size(8 * LANES)));
typedef float floats __attribute__((vector_size(4 * LANES)));
typedef int32_t integers __attribute__((vector_size(4 * LANES)));
typedef uint32_t naturals __attribute__((vector_size(4 * LANES)));

/// `order` is a constant, at least that of every predictor.
INLINE void predict(subframe *frames, long count, int order) {
    doubles weights[MAX_ORDER] = {0}, previous[MAX_ORDER] = {0};
    for (int back = 0; back < order; back++)
        for (int lane = 0; lane < LANES; lane++)
            weights[back][lane] = (double)frames[lane].model.weights[back] / (1 << frames[lane].model.shift);
#pragma clang loop unroll_count(4)
    for (long i = 0; i < count; i++) {
        naturals folded = {0};
        UNROLLED for (int lane = 0; lane < LANES; lane++) folded[lane] = frames[lane].residuals[i];
        doubles sum = __builtin_convertvector((integers)(folded >> 1 ^ -(folded & 1)), doubles);
        UNROLLED for (int back = MAX_ORDER - 1; back >= 0; back--) {
            if (back < order) sum += weights[back] * previous[back];
            previous[back] = back > 0 ? previous[back - 1] : __builtin_elementwise_floor(sum);
        }
        floats samples = __builtin_convertvector(previous[0], floats);
        UNROLLED for (int lane = 0; lane < LANES; lane++) frames[lane].samples[i] = samples[lane];
    }
}

/// Brings full scale to ±1, and returns whether all samples are within it.
INLINE bool scale(const subframe *frame, float *restrict output) {
    float factor = 2.0f / (1 << frame->depth);
    int in_range = 0;
    for (long i = 0; i < frame->count; i++) {
        output[i] = frame->samples[i] * factor;
        in_range += (output[i] >= -1) & (output[i] < 1);
    }
    return in_range == frame->count;
}

INLINE bool restore_subframes(subframe *frames, float *output) {
    long count = 0, order = 0;
    for (int lane = 0; lane < LANES; lane++) {
        if (frames[lane].count > count) count = frames[lane].count;
        if (frames[lane].model.order > order) order = frames[lane].model.order;
    }
    if (order <= 6) predict(frames, count, 6);
    else if (order <= 8) predict(frames, count, 8);
    else predict(frames, count, MAX_ORDER);
    for (int lane = 0; lane < LANES; output += frames[lane++].count)
        if (!scale(frames + lane, output)) return false;
    return true;
}

EXPORT(restore_subframes, (subframe *frames, float *output), (frames, output))
