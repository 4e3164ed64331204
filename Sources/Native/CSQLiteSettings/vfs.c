// A layer on top of SQLite's own file system layer, which works around two of SQLite's faults.

#include "vfs.h"

#include <sqlite3.h>
#include <stdbool.h>
#include <stddef.h>

static sqlite3_vfs *base_vfs;
static sqlite3_vfs quorum_vfs;

/// Follows the base layer's part of an open file.
typedef struct {
    sqlite3_io_methods methods;
    const sqlite3_io_methods *base;
    bool is_checkpointing;
} file_layer;

static file_layer *layer_of(sqlite3_file *file) { return (file_layer *)((char *)file + base_vfs->szOsFile); }

// MARK: Large writes to a journal
//
// A savepoint's journal that outgrows memory goes to its file in one write. SQLite's Unix layer takes less than 128 KiB
// at a time, and would report a full disk.

enum { max_write_bytes = 64 * 1024 };

static int write_in_pieces(sqlite3_file *file, const void *bytes, int count, sqlite3_int64 offset) {
    int code = SQLITE_OK;
    for (int done = 0; done < count && code == SQLITE_OK; done += max_write_bytes) {
        int piece = count - done < max_write_bytes ? count - done : max_write_bytes;
        code = layer_of(file)->base->xWrite(file, (const char *)bytes + done, piece, offset + done);
    }
    return code;
}

// MARK: The WAL-reset bug (https://www.sqlite.org/wal.html#walresetbug)
//
// Once the write-ahead log has been copied into the database, the next writer resets it and starts at its beginning.
// Before 3.51.3, a checkpoint that read the log's header just before such a reset records the old log's length as
// copied. Later checkpoints then skip that many frames of the new log, and committed transactions are lost.
//
// A checkpoint holds the checkpoint lock from before it reads the header. A writer locks all read marks but the first
// while it resets the log, and appends to the log instead if those are busy. So this layer makes a writer take the
// checkpoint lock with the read marks. Nobody waits, and since these are locks on the -shm file, it also holds between
// processes. The numbers are from https://www.sqlite.org/walformat.html#wal_locks.

enum { checkpoint_lock = 1, first_reset_lock = 4, reset_lock_count = SQLITE_SHM_NLOCK - first_reset_lock };
enum {
    lock_exclusively = SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE,
    unlock_exclusive = SQLITE_SHM_UNLOCK | SQLITE_SHM_EXCLUSIVE,
};

static int lock_without_reset_race(sqlite3_file *file, int first, int count, int flags) {
    file_layer *layer = layer_of(file);
    int (*lock)(sqlite3_file *, int, int, int) = layer->base->xShmLock;
    // A checkpoint that resets the log itself has the checkpoint lock already.
    bool is_writers_reset = first == first_reset_lock && count == reset_lock_count && !layer->is_checkpointing;

    if (is_writers_reset && flags == lock_exclusively) {
        int code = lock(file, checkpoint_lock, 1, lock_exclusively);
        if (code != SQLITE_OK) return code;
        code = lock(file, first, count, flags);
        if (code != SQLITE_OK) lock(file, checkpoint_lock, 1, unlock_exclusive);
        return code;
    }
    int code = lock(file, first, count, flags);
    if (is_writers_reset && flags == unlock_exclusive) lock(file, checkpoint_lock, 1, unlock_exclusive);
    if (first == checkpoint_lock && code == SQLITE_OK) layer->is_checkpointing = flags == lock_exclusively;
    return code;
}

// MARK: Opening files

static int open_file(sqlite3_vfs *vfs, const char *name, sqlite3_file *file, int flags, int *out_flags) {
    (void)vfs;
    int code = base_vfs->xOpen(base_vfs, name, file, flags, out_flags);
    bool is_journal = flags & (SQLITE_OPEN_SUBJOURNAL | SQLITE_OPEN_TEMP_JOURNAL);
    bool is_database = flags & SQLITE_OPEN_MAIN_DB;
    if (code != SQLITE_OK || !(is_journal || is_database)) return code;
    file_layer *layer = layer_of(file);
    *layer = (file_layer){.methods = *file->pMethods, .base = file->pMethods};
    if (is_journal) layer->methods.xWrite = write_in_pieces;
    if (is_database) layer->methods.xShmLock = lock_without_reset_race;
    file->pMethods = &layer->methods;
    return SQLITE_OK;
}

void quorum_sqlite_register_vfs(void) {
    base_vfs = sqlite3_vfs_find(NULL);
    if (!base_vfs) return;
    quorum_vfs = *base_vfs;
    quorum_vfs.zName = "quorum";
    quorum_vfs.szOsFile += (int)sizeof(file_layer);
    quorum_vfs.xOpen = open_file;
    sqlite3_vfs_register(&quorum_vfs, 1);
}
