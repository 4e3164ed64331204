// A C interface to Arrow and Parquet, implemented by `ArrowLibrary`. That shared library is loaded when the first file
// is opened, because Arrow is larger than the rest of the program.
//
// Functions that can fail return NULL on success, or an error message to release with `quorum_message_free`.
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/// The whole message if an allocation failed.
#define QUORUM_OUT_OF_MEMORY "out of memory"

/// Larger dictionaries are always decoded.
#define QUORUM_MAX_DICTIONARY_COUNT 4096

void quorum_message_free(char *message);

typedef enum {
    quorum_column_utf8,
    quorum_column_binary,
    quorum_column_int64,
    quorum_column_float64,
    quorum_column_bool,
} quorum_column_type;

/// A borrowed view of one column.
typedef struct {
    const char *name;
    quorum_column_type type;
    /// One byte per row, 0 for nulls. NULL if there are no nulls.
    const uint8_t *validity;
    /// One `int64_t`, `double` or boolean byte per row. For text and binary, the bytes that `offsets` index.
    const void *values;
    /// For text and binary, `rows + 1` offsets. They need not start at 0.
    const int64_t *offsets;
    /// Whether invalid UTF-8 was replaced with U+FFFD.
    bool has_replaced_text;
    /// Whether the texts are lists or structs, written as JSON.
    bool is_nested;
    /// Whether the file stores the texts as strings, unlike dates and decimals.
    bool is_string;
    /// If not NULL, `offsets` are those of a dictionary with `dictionary_count` texts, and this has the index of each
    /// row that is not null.
    const int32_t *indices;
    int64_t dictionary_count;
    /// If not NULL, the texts are dates or times in UTC, and this has their seconds since 1970. It is NaN for nulls.
    const double *seconds;
} quorum_column;

// MARK: - Reading

/// The reader's error messages include a suggested fix.
typedef struct quorum_batch_reader quorum_batch_reader;

char *quorum_parquet_open(const char *path, quorum_batch_reader **reader);

/// Opens an Arrow IPC file or stream, depending on its magic bytes.
char *quorum_ipc_open(const char *path, quorum_batch_reader **reader);

/// The total row count, or -1 if it is unknown until the file has been read.
int64_t quorum_batch_row_count(const quorum_batch_reader *reader);

/// The file's Hugging Face metadata as JSON, or NULL. Valid for the lifetime of the reader.
const char *quorum_batch_features(const quorum_batch_reader *reader);

/// If this column holds lists of floats, reads it as nested binary cells of 32-bit floats instead of as JSON.
void quorum_batch_pack_floats(quorum_batch_reader *reader, const char *column);

/// Makes the reader supply the `indices` and `seconds` of columns, where it can. Call it before the first batch.
///
/// Batches then also end where a Parquet file's row groups do.
char *quorum_batch_keep_encodings(quorum_batch_reader *reader);

/// Reads the next batch, which is valid until the next call. The first call returns the columns even if there are no
/// rows. At the end, `*columns` is NULL.
char *quorum_batch_next(
    quorum_batch_reader *reader, const quorum_column **columns, size_t *column_count, int64_t *rows);

void quorum_batch_reader_free(quorum_batch_reader *reader);

// MARK: - Writing columns to a file

typedef enum {
    quorum_field_utf8,
    quorum_field_binary,
    quorum_field_int64,
    quorum_field_float64,
    quorum_field_bool,
    /// struct<bytes: binary, path: string>; takes two columns of a batch, bytes and path.
    quorum_field_audio,
    /// list<string>; supplied as a column of JSON arrays.
    quorum_field_utf8_list,
    /// list<struct<start: int64, end: int64, label: string>>; supplied as a column of JSON arrays of objects.
    quorum_field_span_list,
} quorum_field_type;

typedef struct {
    const char *name;
    quorum_field_type type;
    bool compressed;
} quorum_field;

typedef struct {
    const char *key;
    const char *value;
} quorum_metadata;

typedef struct quorum_parquet_writer quorum_parquet_writer;

char *quorum_parquet_create(
    const char *path, const quorum_field *fields, size_t field_count, const quorum_metadata *metadata,
    size_t metadata_count, int64_t row_group_bytes, quorum_parquet_writer **writer);

/// Appends rows; `columns` are in the order of the fields.
char *quorum_parquet_write(quorum_parquet_writer *writer, const quorum_column *columns, int64_t rows);

/// Writes the footer and closes the file.
char *quorum_parquet_finish(quorum_parquet_writer *writer);

void quorum_parquet_writer_free(quorum_parquet_writer *writer);

// MARK: - Writing nested rows to a sink

typedef enum {
    quorum_node_utf8,
    quorum_node_binary,
    quorum_node_int64,
    quorum_node_float16,
    quorum_node_float32,
    quorum_node_float64,
    quorum_node_bool,
    quorum_node_list,
    quorum_node_struct,
} quorum_node_type;

/// A column, a struct's member or a list's element. A schema is an array in which each node precedes its descendants.
typedef struct {
    const char *name;
    quorum_node_type type;
    size_t child_count;
    /// An Arrow extension type and its parameters. Both are NULL for a plain type.
    const char *extension_name;
    const char *extension_metadata;
} quorum_node;

typedef struct {
    void *context;
    /// Called on the thread that calls the writer. Returns false on failure.
    bool (*write)(void *context, const void *bytes, size_t count);
} quorum_sink;

typedef struct quorum_row_writer quorum_row_writer;

/// Starts a Parquet file or an Arrow IPC stream.
char *quorum_row_writer_create(
    quorum_sink sink, bool is_parquet, const quorum_node *nodes, size_t node_count, const quorum_metadata *metadata,
    size_t metadata_count, quorum_row_writer **writer);

/// Appends to the node with the given index, which must have the given type. The end of the row reports any error.
///
/// `count` is the number of bytes of one text or binary value, of numbers or booleans, or of elements of one list. The
/// contents of a list or struct are appended to its children.
void quorum_row_writer_append(
    quorum_row_writer *writer, size_t node, quorum_node_type type, const void *values, size_t count);

void quorum_row_writer_append_null(quorum_row_writer *writer, size_t node);

char *quorum_row_writer_end_row(quorum_row_writer *writer);

/// Writes the buffered rows and the end of the file.
char *quorum_row_writer_finish(quorum_row_writer *writer);

/// Never calls the sink.
void quorum_row_writer_free(quorum_row_writer *writer);

// MARK: - Copying rows

typedef struct quorum_row_copy quorum_row_copy;

typedef struct {
    const char *path;
    bool is_parquet;
} quorum_source;

/// Checks whether the files have the same schema and Parquet can represent it.
char *quorum_sources_compare(const quorum_source *sources, size_t count, bool *are_alike);

/// Creates a Parquet file with the columns, types and metadata of a Parquet or Arrow file.
char *quorum_row_copy_create(const char *path, quorum_source like, int64_t row_group_bytes, quorum_row_copy **copy);

/// Appends selected rows of a file with the same schema. `rows` must be in ascending order.
char *quorum_row_copy_add(quorum_row_copy *copy, quorum_source source, const int64_t *rows, size_t count);

/// Writes the footer and closes the file.
char *quorum_row_copy_finish(quorum_row_copy *copy);

void quorum_row_copy_free(quorum_row_copy *copy);

#ifdef __cplusplus
}
#endif
