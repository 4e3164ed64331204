// Reads a subframe's predictor and its Rice-coded residuals.
#include "Subframe.h"

enum { MAX_FIXED_ORDER = 4, CODES_PER_PEEK = 4 };
enum { CONSTANT = 0, VERBATIM = 1, FIRST_FIXED = 8, FIRST_LINEAR = 32 };

static const predictor fixed_predictors[MAX_FIXED_ORDER + 1] = {
    {0, 0, {0}}, {1, 0, {1}}, {2, 0, {2, -1}}, {3, 0, {3, -3, 1}}, {4, 0, {4, -6, 4, -1}}};

INLINE uint64_t fold(int64_t value) { return value < 0 ? -2 * value - 1 : 2 * value; }

/// Reads `CODES_PER_PEEK` codes if one peek holds them all.
INLINE bool read_short_codes(bit_reader *reader, int parameter, uint32_t *codes) {
    uint64_t bits = peek(reader);
    long total = 0;
    for (int i = 0; i < CODES_PER_PEEK; i++) {
        long quotient = bits ? __builtin_clzll(bits) : 64, width = quotient + (1 + parameter);
        // The stop bit stays above the remainder, and counts as one of the quotient.
        codes[i] = ((uint32_t)(quotient - 1) << parameter) + (bits >> (-width & 63));
        bits <<= width & 63;
        total += width;
    }
    if (__builtin_expect(total > PEEKED_BITS, 0)) return false;
    reader->position += total;
    return true;
}

INLINE void read_codes(bit_reader *restrict reader, int parameter, uint32_t *code, uint32_t *end) {
    bool are_short = CODES_PER_PEEK * (parameter + 2) <= PEEKED_BITS;
    while (code < end) {
        while (are_short && end - code >= CODES_PER_PEEK && read_short_codes(reader, parameter, code))
            code += CODES_PER_PEEK;
        if (code == end) break;
        uint32_t quotient = read_unary(reader);
        *code++ = quotient << parameter | read_unsigned(reader, parameter);
    }
}

INLINE bool read_partitions(bit_reader *reader, subframe *frame) {
    long method = read_unsigned(reader, 2), partitions = 1L << read_unsigned(reader, 4);
    long length = frame->count / partitions;
    if (method > 1 || frame->count % partitions != 0 || length < frame->model.order) return false;
    int width = 4 + method, escape = (1 << width) - 1;
    for (long index = 0; index < partitions; index++) {
        int parameter = read_unsigned(reader, width);
        if (parameter == escape) return false;
        uint32_t *start = frame->residuals + index * length;
        read_codes(reader, parameter, index == 0 ? start + frame->model.order : start, start + length);
    }
    return true;
}

/// Reads the predictor, and the plain samples that it starts from.
static bool read_predictor(bit_reader *reader, int type, subframe *frame) {
    bool is_fixed = type >= FIRST_FIXED && type <= FIRST_FIXED + MAX_FIXED_ORDER;
    if (!is_fixed && (type < FIRST_LINEAR || type >= FIRST_LINEAR + MAX_ORDER)) return false;
    predictor model = is_fixed ? fixed_predictors[type - FIRST_FIXED] : (predictor){.order = type - FIRST_LINEAR + 1};
    int64_t samples[MAX_ORDER];
    for (int i = 0; i < model.order; i++) samples[i] = read_signed(reader, frame->depth);
    if (!is_fixed) {
        int precision = read_unsigned(reader, 4) + 1;
        model.shift = read_signed(reader, 5);
        if (precision == 16 || model.shift < 0) return false;
        for (int i = 0; i < model.order; i++) model.weights[i] = read_signed(reader, precision);
    }
    for (int i = 0; i < model.order; i++) {
        int64_t sum = 0;
        for (int back = 0; back < i; back++) sum += model.weights[back] * samples[i - 1 - back];
        uint64_t residual = fold(samples[i] - (sum >> model.shift));
        if (residual > UINT32_MAX) return false;
        frame->residuals[i] = residual;
    }
    frame->model = model;
    return true;
}

INLINE bool read_subframe(bit_reader *reader, subframe *frame) {
    int type = read_unsigned(reader, 7);
    long wasted_bits = read_unsigned(reader, 1) ? read_unary(reader) + 1 : 0;
    if (wasted_bits >= frame->depth) return false;
    frame->depth -= wasted_bits;
    if (type > VERBATIM) return read_predictor(reader, type, frame) && read_partitions(reader, frame);
    frame->model = fixed_predictors[0];
    for (long i = 0; i < frame->count; i++)
        frame->residuals[i] = type == CONSTANT && i > 0 ? frame->residuals[0] : fold(read_signed(reader, frame->depth));
    return true;
}

EXPORT(read_subframe, (bit_reader *reader, subframe *frame), (reader, frame))
