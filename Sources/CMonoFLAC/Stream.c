// A file's metadata, and the headers and checksums of its frames.
#include <pthread.h>
#include <stdlib.h>

#include "CMonoFLAC.h"
#include "Subframe.h"

enum { STREAM_INFO_LENGTH = 34, FIXED_BLOCKS_SYNC = 0xFFF8, CRC_POLYNOMIAL = 0x8005, CRC_STRIDE = 16 };

/// The CRC-16 of each byte, followed by 0 to 15 zero bytes.
static uint16_t crc_tables[CRC_STRIDE][256];

static void fill_crc_tables(void) {
    for (int byte = 0; byte < 256; byte++) {
        uint16_t crc = byte << 8;
        for (int zeros = 0; zeros < CRC_STRIDE; zeros++) {
            for (int bit = 0; bit < 8; bit++) crc = crc << 1 ^ (crc >> 15 ? CRC_POLYNOMIAL : 0);
            crc_tables[zeros][byte] = crc;
        }
    }
}

static uint16_t crc16(const uint8_t *bytes, long count) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, fill_crc_tables);
    uint16_t crc = 0;
    for (; count >= CRC_STRIDE; bytes += CRC_STRIDE, count -= CRC_STRIDE) {
        crc = crc_tables[CRC_STRIDE - 1][bytes[0] ^ crc >> 8] ^ crc_tables[CRC_STRIDE - 2][bytes[1] ^ (crc & 255)];
        for (int i = 2; i < CRC_STRIDE; i++) crc ^= crc_tables[CRC_STRIDE - 1 - i][bytes[i]];
    }
    for (long i = 0; i < count; i++) crc = crc << 8 ^ crc_tables[0][bytes[i] ^ crc >> 8];
    return crc;
}

bool flac_describe(const uint8_t *file, long length, flac_stream *stream) {
    if (length < 4 || memcmp(file, "fLaC", 4) != 0) return false;
    bit_reader reader = {file, length, 32};
    bool is_last = read_unsigned(&reader, 1);
    if (read_unsigned(&reader, 7) != 0 || read_unsigned(&reader, 24) != STREAM_INFO_LENGTH) return false;
    reader.position += 2 * 16 + 2 * 24;  // The ranges of block and frame sizes.
    stream->rate = read_unsigned(&reader, 20);
    long channels = read_unsigned(&reader, 3) + 1;
    stream->depth = read_unsigned(&reader, 5) + 1;
    stream->samples = read_unsigned(&reader, 36);
    reader.position += 128;  // The MD5 of the samples.
    while (!is_last && reader.position < 8 * length) {
        is_last = read_unsigned(&reader, 1);
        reader.position += 7;  // The block's type.
        long skipped = read_unsigned(&reader, 24);
        reader.position += 8 * skipped;
    }
    stream->start = reader.position / 8;
    return channels == 1 && (stream->depth == 16 || stream->depth == 24) && stream->rate > 0 && stream->samples > 0;
}

/// Reads a number that is coded like a character in UTF-8.
static long read_frame_number(bit_reader *reader) {
    int length = 0;
    while (read_unsigned(reader, 1) && length < 7) length++;
    long number = read_unsigned(reader, 7 - length);
    for (int i = 1; i < length; i++) number = number << 6 | (read_unsigned(reader, 8) & 63);
    return number;
}

static long read_block_size(bit_reader *reader, int code) {
    switch (code) {
    case 0: return 0;
    case 1: return 192;
    case 2 ... 5: return 144 << code;
    case 6: return read_unsigned(reader, 8) + 1;
    case 7: return read_unsigned(reader, 16) + 1;
    default: return 1 << code;
    }
}

static long read_rate(bit_reader *reader, int code, long stream_rate) {
    static const long common[16] = {0, 88200, 176400, 192000, 8000, 16000, 22050, 24000, 32000, 44100, 48000, 96000};
    switch (code) {
    case 0: return stream_rate;
    case 12: return read_unsigned(reader, 8) * 1000;
    case 13: return read_unsigned(reader, 16);
    case 14: return read_unsigned(reader, 16) * 10;
    default: return common[code];
    }
}

/// Returns the number of samples in the frame, or 0 if it is not the expected one.
static long read_frame_header(bit_reader *reader, flac_stream stream, long number) {
    if (read_unsigned(reader, 16) != FIXED_BLOCKS_SYNC) return 0;
    int size_code = read_unsigned(reader, 4), rate_code = read_unsigned(reader, 4);
    int channels = read_unsigned(reader, 4) + 1, depth_code = read_unsigned(reader, 3);
    if (channels != 1 || depth_code != (stream.depth == 16 ? 4 : 6) || read_unsigned(reader, 1) != 0) return 0;
    if (read_frame_number(reader) != number) return 0;
    long count = read_block_size(reader, size_code);
    if (read_rate(reader, rate_code, stream.rate) != stream.rate) return 0;
    reader->position += 8;  // The header's own checksum. That of the frame covers it too.
    return count;
}

static bool read_frame(bit_reader *reader, flac_stream stream, long number, subframe *frame) {
    long start = reader->position / 8;
    frame->count = read_frame_header(reader, stream, number);
    frame->depth = stream.depth;
    if (frame->count == 0 || frame->count > MAX_BLOCK || !flac_read_subframe(reader, frame)) return false;
    // A frame ends with its checksum, which makes that of the whole 0.
    long end = (reader->position + 7) / 8 + 2;
    reader->position = 8 * end;
    return end <= reader->length && crc16(reader->bytes + start, end - start) == 0;
}

static bool decode_frames(bit_reader reader, flac_stream stream, subframe *frames, float *output) {
    for (long number = 0, done = 0; done < stream.samples;) {
        long first = done;
        for (subframe *frame = frames; frame < frames + LANES; frame++) {
            frame->count = 0;
            if (done < stream.samples && !read_frame(&reader, stream, number++, frame)) return false;
            done += frame->count;
        }
        if (done > stream.samples || !flac_restore_subframes(frames, output + first)) return false;
    }
    return reader.position == 8 * reader.length;
}

bool flac_decode(const uint8_t *file, long length, flac_stream stream, float *output) {
    subframe *frames = calloc(LANES, sizeof *frames);
    bool is_decoded = frames && decode_frames((bit_reader){file, length, 8 * stream.start}, stream, frames, output);
    free(frames);
    return is_decoded;
}
