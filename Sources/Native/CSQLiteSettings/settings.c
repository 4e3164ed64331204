#include "CSQLiteSettings.h"

#include <sqlite3.h>
#include <stddef.h>

#include "vfs.h"

// Swift cannot call variadic C functions.
void quorum_sqlite_configure(void) {
    // The statistics take a global lock on every allocation.
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    // A label cycle's savepoint journals about 30 pages. By default, more than 64 KiB go to a temporary file.
    sqlite3_config(SQLITE_CONFIG_STMTJRNL_SPILL, 512 * 1024);
    // `RETURNING` and `IN` make tiny temporary tables, each of which would allocate 20 pages in advance.
    sqlite3_config(SQLITE_CONFIG_PAGECACHE, NULL, 0, 0);
    // Last, because it starts SQLite.
    quorum_sqlite_register_vfs();
}
