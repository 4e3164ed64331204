#include "ZonedTimes.h"

#include <arrow/array/builder_binary.h>
#include <arrow/memory_pool.h>
#include <arrow/type.h>
#include <arrow/util/formatting.h>
#include <arrow/util/time.h>
#include <arrow/util/value_parsing.h>
#include <arrow/vendored/datetime.h>

#include <chrono>
#include <stdexcept>
#include <string>
#include <vector>

namespace quorum {
namespace {

namespace date = arrow_vendored::date;
using std::chrono::minutes, std::chrono::seconds;

/// A zone's offset from UTC, and the suffix that states the offset.
struct Offset {
    seconds amount{0};
    std::string suffix = "Z";

    static Offset of(seconds amount) {
        const auto whole_minutes = date::abs(std::chrono::duration_cast<minutes>(amount)).count();
        std::string suffix = std::to_string(10'000 + whole_minutes / 60 * 100 + whole_minutes % 60);
        suffix[0] = amount <= -minutes{1} ? '-' : '+';
        return {amount, suffix};
    }
};

/// Looks up the offsets of one time zone. Neighbouring rows mostly share an offset, so the last offset is kept.
class ZoneOffsets {
public:
    /// Accepts `UTC`, a fixed offset such as `+05:30` or `+0530`, and the names in the time zone database.
    static arrow::Result<ZoneOffsets> make(const std::string &name) {
        ZoneOffsets offsets;
        if (name == "UTC") return offsets;
        if (name[0] == '+' || name[0] == '-') {
            namespace parsing = arrow::internal::detail;
            seconds amount;
            const bool is_parsed = name.size() == 6 ? parsing::ParseHH_MM(&name[1], &amount)
                                                    : name.size() == 5 && parsing::ParseHHMM(&name[1], &amount);
            if (!is_parsed) return arrow::Status::Invalid("'", name, "' is not an offset from UTC");
            offsets.offset_ = Offset::of(name[0] == '-' ? -amount : amount);
            return offsets;
        }
        try {
            offsets.zone_ = date::locate_zone(name);
        } catch (const std::runtime_error &error) {
            return arrow::Status::Invalid(error.what());
        }
        return offsets;
    }

    const Offset &at(date::sys_seconds time) {
        if (zone_ && (time < period_.begin || time >= period_.end)) {
            period_ = zone_->get_info(time);
            offset_ = Offset::of(period_.offset);
        }
        return offset_;
    }

private:
    /// Null if the offset never changes.
    const date::time_zone *zone_ = nullptr;
    /// The period in which `offset_` holds.
    date::sys_info period_{};
    Offset offset_;
};

template <typename Duration>
arrow::Result<std::shared_ptr<arrow::Array>> texts(const arrow::TimestampArray &array, ZoneOffsets &offsets) {
    const arrow::TimestampType local_type(static_cast<const arrow::TimestampType &>(*array.type()).unit());
    arrow::internal::StringFormatter<arrow::TimestampType> format(&local_type);
    // The longest text is Arrow's message for a value that is out of range, with a suffix.
    constexpr int64_t max_text_length = 64;
    arrow::LargeStringBuilder builder(arrow::system_memory_pool());
    ARROW_RETURN_NOT_OK(builder.Reserve(array.length()));
    ARROW_RETURN_NOT_OK(builder.ReserveData(array.length() * max_text_length));
    // Days and hours repeat, and copying the text of an equal recent row is quicker than formatting.
    constexpr int slot_bits = 8;
    std::vector<int64_t> recent_rows(1 << slot_bits, -1);
    for (int64_t row = 0; row < array.length(); row++) {
        if (array.IsNull(row)) {
            builder.UnsafeAppendNull();
            continue;
        }
        const int64_t utc = array.Value(row);
        int64_t &recent = recent_rows[static_cast<uint64_t>(utc) * 0x9E37'79B9'7F4A'7C15 >> (64 - slot_bits)];
        if (recent >= 0 && array.Value(recent) == utc) {
            builder.UnsafeAppend(builder.GetView(recent));
            continue;
        }
        recent = row;
        const Offset &offset = offsets.at(date::sys_seconds{std::chrono::floor<seconds>(Duration{utc})});
        int64_t local;
        // The largest and smallest timestamps, which stand for "forever" and "never", stay in UTC.
        const bool overflows = __builtin_add_overflow(utc, Duration{offset.amount}.count(), &local);
        format(Duration{}, overflows ? utc : local, [&](std::string_view text) { builder.UnsafeAppend(text); });
        const std::string_view suffix = overflows ? std::string_view("Z") : offset.suffix;
        builder.UnsafeExtendCurrent(suffix);
    }
    return builder.Finish();
}

}  // namespace

bool has_time_zone(const arrow::Array &array) {
    return array.type_id() == arrow::Type::TIMESTAMP &&
           !static_cast<const arrow::TimestampType &>(*array.type()).timezone().empty();
}

arrow::Result<std::shared_ptr<arrow::Array>> zoned_time_texts(const arrow::TimestampArray &array) {
    const auto &type = static_cast<const arrow::TimestampType &>(*array.type());
    ARROW_ASSIGN_OR_RAISE(auto offsets, ZoneOffsets::make(type.timezone()));
    return arrow::util::VisitDuration(type.unit(), [&](auto unit) { return texts<decltype(unit)>(array, offsets); });
}

}  // namespace quorum
