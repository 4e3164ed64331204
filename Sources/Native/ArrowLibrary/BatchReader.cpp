// The C interface for reading files in batches.
#include "BatchReader.h"

#include "CArrow.h"
#include "CellText.h"
#include "Guard.h"
#include "KeptEncodings.h"
#include "PackedFloats.h"
#include "PlainColumns.h"
#include "Validation.h"

namespace {

arrow::Status append_columns(quorum_batch_reader &reader, const arrow::RecordBatch &batch, bool keeps_encodings) {
    for (int index = 0; index < batch.num_columns(); index++) {
        const std::string &name = batch.column_name(index);
        auto column = batch.column(index);
        if (reader.has_unmarked_text()) column = reader.unmarked_text.column(batch, index);
        if (keeps_encodings && quorum::is_string_dictionary(*column)) {
            const auto &encoded = static_cast<const arrow::DictionaryArray &>(*column);
            ARROW_ASSIGN_OR_RAISE(auto kept, quorum::dictionary_column(name, encoded));
            reader.columns.push_back(std::move(kept));
            continue;
        }
        if (reader.has_intervals(index)) {
            const auto &intervals = static_cast<const arrow::FixedSizeBinaryArray &>(*column);
            ARROW_ASSIGN_OR_RAISE(column, quorum::interval_texts(intervals));
        }
        const bool is_packed = name == reader.packed_column && quorum::is_float_list(*column->type());
        if (is_packed) {
            ARROW_ASSIGN_OR_RAISE(column, quorum::packed_floats(column));
        }
        auto status = quorum::append_plain_columns(name, column, reader.columns);
        if (status.IsNotImplemented()) {
            const std::string type = column->type()->ToString();
            return status.WithMessage("column '", name, "' has the type ", type, " (", status.message(), ")");
        }
        ARROW_RETURN_NOT_OK(status);
        if (is_packed) reader.columns.back().is_nested = true;
        if (keeps_encodings) reader.columns.back().seconds = quorum::seconds_since_1970(*column);
    }
    return arrow::Status::OK();
}

arrow::Status fill(quorum_batch_reader &reader, const arrow::RecordBatch &batch) {
    bool has_odd_values = false;
    ARROW_RETURN_NOT_OK(quorum::validate(batch, &has_odd_values));
    reader.columns.clear();
    ARROW_RETURN_NOT_OK(append_columns(reader, batch, reader.keeps_encodings && !has_odd_values));
    if (has_odd_values || reader.unmarked_text.is_found()) {
        ARROW_RETURN_NOT_OK(quorum::replace_invalid_text(reader.columns));
    }
    reader.views.clear();
    for (const auto &column : reader.columns) reader.views.push_back(column.view());
    return arrow::Status::OK();
}

/// Adds a suggested fix to an error from reading a batch.
arrow::Status with_remedy(const arrow::Status &status) {
    if (status.ok()) return status;
    if (status.IsNotImplemented()) {
        return status.WithMessage(
            "the file cannot be read: ", status.message(), "; save it with another type or compression");
    }
    return status.WithMessage("the data is damaged: ", status.message(), "; get a fresh copy");
}

}  // namespace

static void release_to_caller(std::unique_ptr<quorum_batch_reader> opened, quorum_batch_reader **reader) {
    if (auto metadata = opened->metadata()) opened->features = metadata->Get("huggingface").ValueOr("");
    *reader = opened.release();
}

char *quorum_parquet_open(const char *path, quorum_batch_reader **reader) {
    return quorum::guarded([&]() -> arrow::Status {
        ARROW_ASSIGN_OR_RAISE(auto opened, quorum::open_parquet(path));
        release_to_caller(std::move(opened), reader);
        return arrow::Status::OK();
    });
}

char *quorum_ipc_open(const char *path, quorum_batch_reader **reader) {
    return quorum::guarded([&]() -> arrow::Status {
        ARROW_ASSIGN_OR_RAISE(auto opened, quorum::open_ipc(path));
        release_to_caller(std::move(opened), reader);
        return arrow::Status::OK();
    });
}

int64_t quorum_batch_row_count(const quorum_batch_reader *reader) {
    return reader->row_count();
}

const char *quorum_batch_features(const quorum_batch_reader *reader) {
    return reader->features.empty() ? nullptr : reader->features.c_str();
}

void quorum_batch_pack_floats(quorum_batch_reader *reader, const char *column) {
    reader->packed_column = column;
}

char *quorum_batch_keep_encodings(quorum_batch_reader *reader) {
    reader->keeps_encodings = true;
    return quorum::guarded([&] { return with_remedy(quorum::caught([&] { return reader->keep_dictionaries(); })); });
}

char *quorum_batch_next(
    quorum_batch_reader *reader, const quorum_column **columns, size_t *column_count, int64_t *rows) {
    *columns = nullptr;
    *column_count = 0;
    *rows = 0;
    auto read = [&]() -> arrow::Status {
        ARROW_ASSIGN_OR_RAISE(auto batch, reader->next());
        if (!batch && !reader->started) {
            ARROW_ASSIGN_OR_RAISE(batch, arrow::RecordBatch::MakeEmpty(reader->schema()));
        }
        reader->started = true;
        if (!batch) return arrow::Status::OK();
        ARROW_RETURN_NOT_OK(fill(*reader, *batch));
        *columns = reader->views.data();
        *column_count = reader->views.size();
        *rows = batch->num_rows();
        return arrow::Status::OK();
    };
    return quorum::guarded([&] { return with_remedy(quorum::caught(read)); });
}

void quorum_batch_reader_free(quorum_batch_reader *reader) {
    delete reader;
}
