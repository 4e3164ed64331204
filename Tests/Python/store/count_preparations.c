// Counts how often a program prepares an SQLite statement, when it is loaded with LD_PRELOAD.
//
// On exit, two counts are written to the file that PREPARATION_COUNT names: the preparations that the program asked
// for, and those that SQLite made by itself when a statement ran.

#define _GNU_SOURCE
#include <dlfcn.h>
#include <sqlite3.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>

#define ORIGINAL(function) ((__typeof__(&function))dlsym(RTLD_NEXT, #function))

static atomic_int preparations, repreparations;

int sqlite3_prepare_v2(sqlite3 *database, const char *sql, int length, sqlite3_stmt **statement, const char **rest) {
    preparations++;
    return ORIGINAL(sqlite3_prepare_v2)(database, sql, length, statement, rest);
}

int sqlite3_prepare_v3(
    sqlite3 *database, const char *sql, int length, unsigned flags, sqlite3_stmt **statement, const char **rest) {
    preparations++;
    return ORIGINAL(sqlite3_prepare_v3)(database, sql, length, flags, statement, rest);
}

int sqlite3_step(sqlite3_stmt *statement) {
    int code = ORIGINAL(sqlite3_step)(statement);
    repreparations += ORIGINAL(sqlite3_stmt_status)(statement, SQLITE_STMTSTATUS_REPREPARE, 1);
    return code;
}

__attribute__((destructor)) static void write_count(void) {
    FILE *file = preparations > 0 ? fopen(getenv("PREPARATION_COUNT"), "w") : NULL;
    if (!file) return;
    fprintf(file, "%d %d\n", preparations, repreparations);
    fclose(file);
}
