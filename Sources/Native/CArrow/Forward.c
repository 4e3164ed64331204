// Stubs that forward the functions of CArrow.h to libQuorumArrow.
//
// Functions that open a file load the library and return an error if that fails. The others take a handle, so it is
// already loaded.
#define _GNU_SOURCE
#include "CArrow.h"
#include "DynamicLoad.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/// Found next to the executable or on the dynamic linker's search path.
static quorum_library arrow = {"libQuorumArrow.so"};

/// Returns NULL on success, or an allocated error message. Thread-safe.
static char *load(void)
{
#if defined(__x86_64__)
    // Arrow is compiled for these instructions, and would end the process without a message.
    if (!__builtin_cpu_supports("sse4.2") || !__builtin_cpu_supports("popcnt")) {
        char *refusal = strdup("Parquet and Arrow files need a processor with SSE4.2 and POPCNT, which this one lacks");
        if (!refusal) abort();
        return refusal;
    }
#endif
    const char *problem = quorum_library_load(&arrow);
    char *message = NULL;
    if (problem && asprintf(&message, "Arrow is not installed with this program (%s)", problem) < 0) abort();
    return message;
}

#define LOAD_AND_FORWARD(name, parameters, arguments) \
    QUORUM_FORWARD_AFTER(char *message = load(); if (message) return message, &arrow, char *, name, parameters, arguments)
#define FORWARD(result, name, parameters, arguments) QUORUM_FORWARD(&arrow, result, name, parameters, arguments)

__attribute__((visibility("hidden"))) void quorum_message_free(char *message) { free(message); }

LOAD_AND_FORWARD(quorum_parquet_open, (const char *path, quorum_batch_reader **reader), (path, reader))
LOAD_AND_FORWARD(quorum_ipc_open, (const char *path, quorum_batch_reader **reader), (path, reader))
FORWARD(int64_t, quorum_batch_row_count, (const quorum_batch_reader *reader), (reader))
FORWARD(const char *, quorum_batch_features, (const quorum_batch_reader *reader), (reader))
FORWARD(void, quorum_batch_pack_floats, (quorum_batch_reader *reader, const char *column), (reader, column))
FORWARD(char *, quorum_batch_keep_encodings, (quorum_batch_reader *reader), (reader))
FORWARD(char *, quorum_batch_next,
    (quorum_batch_reader *reader, const quorum_column **columns, size_t *column_count, int64_t *rows),
    (reader, columns, column_count, rows))
FORWARD(void, quorum_batch_reader_free, (quorum_batch_reader *reader), (reader))

LOAD_AND_FORWARD(quorum_parquet_create,
    (const char *path, const quorum_field *fields, size_t field_count, const quorum_metadata *metadata,
     size_t metadata_count, int64_t row_group_bytes, quorum_parquet_writer **writer),
    (path, fields, field_count, metadata, metadata_count, row_group_bytes, writer))
FORWARD(char *, quorum_parquet_write,
    (quorum_parquet_writer *writer, const quorum_column *columns, int64_t rows), (writer, columns, rows))
FORWARD(char *, quorum_parquet_finish, (quorum_parquet_writer *writer), (writer))
FORWARD(void, quorum_parquet_writer_free, (quorum_parquet_writer *writer), (writer))

LOAD_AND_FORWARD(quorum_row_writer_create,
    (quorum_sink sink, bool is_parquet, const quorum_node *nodes, size_t node_count, const quorum_metadata *metadata,
     size_t metadata_count, quorum_row_writer **writer),
    (sink, is_parquet, nodes, node_count, metadata, metadata_count, writer))
FORWARD(void, quorum_row_writer_append,
    (quorum_row_writer *writer, size_t node, quorum_node_type type, const void *values, size_t count),
    (writer, node, type, values, count))
FORWARD(void, quorum_row_writer_append_null, (quorum_row_writer *writer, size_t node), (writer, node))
FORWARD(char *, quorum_row_writer_end_row, (quorum_row_writer *writer), (writer))
FORWARD(char *, quorum_row_writer_finish, (quorum_row_writer *writer), (writer))
FORWARD(void, quorum_row_writer_free, (quorum_row_writer *writer), (writer))

LOAD_AND_FORWARD(quorum_sources_compare, (const quorum_source *sources, size_t count, bool *are_alike), (sources, count, are_alike))
LOAD_AND_FORWARD(quorum_row_copy_create,
    (const char *path, quorum_source like, int64_t row_group_bytes, quorum_row_copy **copy),
    (path, like, row_group_bytes, copy))
FORWARD(char *, quorum_row_copy_add,
    (quorum_row_copy *copy, quorum_source source, const int64_t *rows, size_t count), (copy, source, rows, count))
FORWARD(char *, quorum_row_copy_finish, (quorum_row_copy *copy), (copy))
FORWARD(void, quorum_row_copy_free, (quorum_row_copy *copy), (copy))
