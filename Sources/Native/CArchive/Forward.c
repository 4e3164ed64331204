#include "CArchive.h"

#include "DynamicLoad.h"

static quorum_library libarchive = {"libarchive.so.13"};

const char *quorum_libarchive_load(void) { return quorum_library_load(&libarchive); }

#define FORWARD(result, name, parameters, arguments) QUORUM_FORWARD(&libarchive, result, name, parameters, arguments)

FORWARD(struct archive *, archive_read_new, (void), ())
FORWARD(int, archive_read_free, (struct archive *archive), (archive))
FORWARD(int, archive_read_support_filter_bzip2, (struct archive *archive), (archive))
FORWARD(int, archive_read_support_filter_xz, (struct archive *archive), (archive))
FORWARD(int, archive_read_support_filter_zstd, (struct archive *archive), (archive))
FORWARD(int, archive_read_support_format_raw, (struct archive *archive), (archive))
FORWARD(int, archive_read_support_format_empty, (struct archive *archive), (archive))
FORWARD(int, archive_read_support_format_zip_seekable, (struct archive *archive), (archive))
FORWARD(int, archive_read_support_format_tar, (struct archive *archive), (archive))
FORWARD(int, archive_read_open,
    (struct archive *archive, void *context, archive_open_callback *open, archive_read_callback *read,
     archive_close_callback *close),
    (archive, context, open, read, close))
FORWARD(int, archive_read_open_filename,
    (struct archive *archive, const char *path, size_t block), (archive, path, block))
FORWARD(int, archive_read_next_header,
    (struct archive *archive, struct archive_entry **entry), (archive, entry))
FORWARD(la_ssize_t, archive_read_data, (struct archive *archive, void *buffer, size_t room), (archive, buffer, room))
FORWARD(la_int64_t, archive_filter_bytes, (struct archive *archive, int filter), (archive, filter))
FORWARD(int, archive_errno, (struct archive *archive), (archive))
FORWARD(const char *, archive_error_string, (struct archive *archive), (archive))
FORWARD(const char *, archive_entry_pathname, (struct archive_entry *entry), (entry))
FORWARD(const char *, archive_entry_pathname_utf8, (struct archive_entry *entry), (entry))
FORWARD(__LA_MODE_T, archive_entry_filetype, (struct archive_entry *entry), (entry))
FORWARD(const char *, archive_entry_hardlink, (struct archive_entry *entry), (entry))
FORWARD(la_int64_t, archive_entry_size, (struct archive_entry *entry), (entry))

FORWARD(struct archive *, archive_write_new, (void), ())
FORWARD(int, archive_write_free, (struct archive *archive), (archive))
FORWARD(int, archive_write_close, (struct archive *archive), (archive))
FORWARD(int, archive_write_set_format_zip, (struct archive *archive), (archive))
FORWARD(int, archive_write_set_options, (struct archive *archive, const char *options), (archive, options))
FORWARD(int, archive_write_set_bytes_per_block, (struct archive *archive, int count), (archive, count))
FORWARD(int, archive_write_open,
    (struct archive *archive, void *context, archive_open_callback *open, archive_write_callback *write,
     archive_close_callback *close),
    (archive, context, open, write, close))
FORWARD(int, archive_write_header, (struct archive *archive, struct archive_entry *entry), (archive, entry))
FORWARD(la_ssize_t, archive_write_data,
    (struct archive *archive, const void *bytes, size_t count), (archive, bytes, count))
FORWARD(struct archive_entry *, archive_entry_new, (void), ())
FORWARD(void, archive_entry_free, (struct archive_entry *entry), (entry))
FORWARD(void, archive_entry_set_pathname, (struct archive_entry *entry, const char *name), (entry, name))
FORWARD(void, archive_entry_set_mode, (struct archive_entry *entry, __LA_MODE_T mode), (entry, mode))
