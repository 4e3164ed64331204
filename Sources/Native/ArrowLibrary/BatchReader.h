// Reads a Parquet or Arrow IPC file one record batch at a time.
#pragma once

#include <arrow/record_batch.h>
#include <arrow/result.h>
#include <arrow/util/key_value_metadata.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "CArrow.h"
#include "PlainColumns.h"
#include "UnmarkedText.h"

struct quorum_batch_reader {
    virtual ~quorum_batch_reader() = default;
    virtual std::shared_ptr<arrow::Schema> schema() const = 0;
    /// NULL at the end.
    virtual arrow::Result<std::shared_ptr<arrow::RecordBatch>> next() = 0;
    /// Returns -1 if the count is unknown until the file has been read.
    virtual int64_t row_count() const { return -1; }

    /// Whether binary columns may actually hold text.
    virtual bool has_unmarked_text() const { return false; }

    /// Whether a column holds Parquet's intervals, for which Arrow has no type.
    virtual bool has_intervals(int) const { return false; }

    virtual std::shared_ptr<const arrow::KeyValueMetadata> metadata() const { return schema()->metadata(); }

    /// Stops decoding dictionaries, for a format whose reader does that by default.
    virtual arrow::Status keep_dictionaries() { return arrow::Status::OK(); }

    bool started = false;
    bool keeps_encodings = false;
    std::string features;
    std::optional<std::string> packed_column;
    quorum::UnmarkedText unmarked_text;
    std::vector<quorum::PlainColumn> columns;
    std::vector<quorum_column> views;
};

namespace quorum {

arrow::Result<std::unique_ptr<quorum_batch_reader>> open_parquet(const std::string &path);

/// An Arrow IPC file or stream.
arrow::Result<std::unique_ptr<quorum_batch_reader>> open_ipc(const std::string &path);

}  // namespace quorum
