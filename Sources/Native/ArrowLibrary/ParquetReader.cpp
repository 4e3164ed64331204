// Reads Parquet files.
#include <arrow/memory_pool.h>
#include <arrow/util/key_value_metadata.h>
#include <parquet/arrow/reader.h>
#include <parquet/file_reader.h>
#include <parquet/metadata.h>
#include <parquet/schema.h>

#include <algorithm>

#include "BatchReader.h"
#include "FileEnds.h"
#include "Guard.h"

namespace quorum {
namespace {

/// The approximate uncompressed size of a batch.
constexpr int64_t batch_bytes = 16 << 20;

/// The read buffer size for column chunks.
constexpr int64_t stream_bytes = 256 << 10;

/// With smaller row groups, reading a batch for each costs more than keeping their dictionaries saves.
constexpr int64_t min_rows_per_dictionary = 4096;
constexpr int64_t max_dictionary_bytes = 32 << 10;

struct ParquetReader final : quorum_batch_reader {
    std::string path;
    std::unique_ptr<parquet::arrow::FileReader> file;
    std::unique_ptr<arrow::RecordBatchReader> batches;

    /// Starts at the first row. The given leaf columns are read as dictionary arrays.
    arrow::Status open(const std::vector<int> &dictionaries);

    arrow::Status keep_dictionaries() override;

    std::shared_ptr<arrow::Schema> schema() const override { return batches->schema(); }

    arrow::Result<std::shared_ptr<arrow::RecordBatch>> next() override {
        auto batch = batches->Next();
        const std::string &writer = file->parquet_reader()->metadata()->created_by();
        if (batch.status().IsInvalid() && writer.starts_with("DuckDB")) {
            // DuckDB writes elements for a null array, which is invalid in Parquet.
            return batch.status().WithMessage(
                batch.status().message(),
                " (if a column is an array of fixed size with nulls, cast it to a list, as in embedding::FLOAT[], and"
                " write the file again)");
        }
        return batch;
    }

    /// If Arrow wrote the file, its binary columns really are binary.
    bool has_unmarked_text() const override {
        const auto &metadata = file->parquet_reader()->metadata()->key_value_metadata();
        return !metadata || !metadata->Contains("ARROW:schema");
    }

    bool has_intervals(int column) const override {
        const auto &type = file->parquet_reader()->metadata()->schema()->group_node()->field(column)->logical_type();
        return type && type->is_interval() && schema()->field(column)->type()->id() == arrow::Type::FIXED_SIZE_BINARY;
    }

    std::shared_ptr<const arrow::KeyValueMetadata> metadata() const override {
        return file->parquet_reader()->metadata()->key_value_metadata();
    }

    int64_t row_count() const override { return file->parquet_reader()->metadata()->num_rows(); }
};

int64_t rows_per_batch(const parquet::FileMetaData &metadata) {
    int64_t bytes = 0;
    for (int group = 0; group < metadata.num_row_groups(); group++) {
        bytes += metadata.RowGroup(group)->total_byte_size();
    }
    int64_t row_bytes = std::max<int64_t>(1, bytes / std::max<int64_t>(1, metadata.num_rows()));
    return std::clamp<int64_t>(batch_bytes / row_bytes, 16, 32768);
}

/// Rejects files that Arrow can open but not read.
arrow::Status check(const parquet::FileMetaData &metadata) {
    if (metadata.is_encryption_algorithm_set()) {
        return arrow::Status::Invalid("columns are encrypted; save the file without encryption");
    }
    if (metadata.num_row_groups() > 0 && metadata.num_columns() > 0 &&
        !metadata.RowGroup(0)->ColumnChunk(0)->file_path().empty()) {
        return arrow::Status::Invalid("this is an index of other Parquet files, without rows; read those");
    }
    return arrow::Status::OK();
}

/// A copy of the footer with the embedded Arrow schema disabled.
std::shared_ptr<parquet::FileMetaData> without_arrow_schema(const parquet::FileMetaData &metadata) {
    static const std::string key = "ARROW:schema";
    std::string footer = metadata.SerializeToString();
    // Renaming the key without changing its length keeps the footer valid.
    for (size_t position = footer.find(key); position != std::string::npos; position = footer.find(key, position)) {
        footer[position] = '-';
    }
    return parquet::FileMetaData::Make(footer.data(), static_cast<int64_t>(footer.size()));
}

arrow::Result<std::unique_ptr<parquet::arrow::FileReader>> open_file(
    const std::string &path, bool with_arrow_schema, const std::vector<int> &dictionaries) {
    parquet::arrow::FileReaderBuilder builder;
    // Arrow's default pool does not return freed memory to the system.
    auto pool = arrow::system_memory_pool();
    builder.memory_pool(pool);
    // Stream column chunks instead of loading them whole.
    parquet::ReaderProperties reading(pool);
    reading.enable_buffered_stream();
    reading.set_buffer_size(stream_bytes);
    ARROW_RETURN_NOT_OK(unreadable(builder.OpenFile(path, false, reading), "Parquet"));
    ARROW_RETURN_NOT_OK(check(*builder.raw_reader()->metadata()));
    if (!with_arrow_schema) {
        auto metadata = without_arrow_schema(*builder.raw_reader()->metadata());
        ARROW_RETURN_NOT_OK(builder.OpenFile(path, false, reading, metadata));
    }
    parquet::ArrowReaderProperties properties;
    properties.set_batch_size(rows_per_batch(*builder.raw_reader()->metadata()));
    properties.set_pre_buffer(false);
    properties.set_use_threads(true);
    properties.set_arrow_extensions_enabled(true);
    // Spark's legacy INT96 timestamps: in nanoseconds, the year 9999 would overflow.
    properties.set_coerce_int96_timestamp_unit(arrow::TimeUnit::MICRO);
    for (int column : dictionaries) properties.set_read_dictionary(column, true);
    builder.properties(properties);
    auto file = builder.Build();
    if (!file.ok()) return unreadable(file.status(), "Parquet");
    return file;
}

arrow::Status ParquetReader::open(const std::vector<int> &dictionaries) {
    auto opened = open_file(path, true, dictionaries);
    // Fall back to the Parquet types if Arrow does not support the writer's, such as Polars' 128-bit integers.
    if (opened.status().IsNotImplemented()) opened = open_file(path, false, dictionaries);
    batches.reset();
    ARROW_ASSIGN_OR_RAISE(file, std::move(opened));
    return file->GetRecordBatchReader().Value(&batches);
}

/// Whether a column chunk is little more than two bytes for each row, which index a small dictionary.
bool has_small_dictionary(const parquet::ColumnChunkMetaData &chunk) {
    auto is_dictionary = [](parquet::Encoding::type encoding) {
        return encoding == parquet::Encoding::RLE_DICTIONARY || encoding == parquet::Encoding::PLAIN_DICTIONARY;
    };
    // Arrow copies the dictionary for every batch, so it must be small beside a batch too.
    const int64_t rows = std::clamp<int64_t>(chunk.num_values(), 0, batch_bytes / 16);
    return std::ranges::any_of(chunk.encodings(), is_dictionary) &&
           chunk.total_uncompressed_size() <= 2 * rows + max_dictionary_bytes;
}

arrow::Status ParquetReader::keep_dictionaries() {
    const auto metadata = file->parquet_reader()->metadata();
    if (metadata->num_rows() < metadata->num_row_groups() * min_rows_per_dictionary) return arrow::Status::OK();
    std::vector<int> columns;
    for (int column = 0; column < metadata->num_columns(); column++) {
        const auto &leaf = *metadata->schema()->Column(column);
        bool is_kept = metadata->schema()->GetColumnRoot(column)->is_primitive() && leaf.max_repetition_level() == 0 &&
                       leaf.logical_type()->is_string();
        for (int group = 0; is_kept && group < metadata->num_row_groups(); group++) {
            is_kept = has_small_dictionary(*metadata->RowGroup(group)->ColumnChunk(column));
        }
        if (is_kept) columns.push_back(column);
    }
    return columns.empty() ? arrow::Status::OK() : open(columns);
}

}  // namespace

arrow::Result<std::unique_ptr<quorum_batch_reader>> open_parquet(const std::string &path) {
    ARROW_ASSIGN_OR_RAISE(FileEnds ends, FileEnds::read(path));
    if (ends.starts_with("PARE") || ends.ends_with("PARE")) {
        return arrow::Status::Invalid("the file is encrypted; save it without encryption");
    }
    if (!ends.starts_with("PAR1")) return arrow::Status::Invalid("this is not a Parquet file; check what it is");
    if (!ends.ends_with("PAR1")) {
        return arrow::Status::Invalid("the end of the Parquet file is missing; get a complete copy");
    }
    auto reader = std::make_unique<ParquetReader>();
    reader->path = path;
    ARROW_RETURN_NOT_OK(reader->open({}));
    return reader;
}

}  // namespace quorum
