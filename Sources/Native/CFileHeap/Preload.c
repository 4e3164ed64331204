#define _GNU_SOURCE
#include "CFileHeap.h"
#include "DynamicLoad.h"

#include <dlfcn.h>
#include <errno.h>
#include <linux/magic.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/vfs.h>
#include <unistd.h>

static quorum_library heap = {FILE_HEAP_LIBRARY};

/// Puts the heap first in LD_PRELOAD, ahead of the user's own libraries.
///
/// The entry is a bare name, which the dynamic linker searches for as dlopen does. A path could contain spaces or
/// colons, which LD_PRELOAD has no way to escape.
static bool push_preload_entry(void) {
    const char *others = getenv("LD_PRELOAD");
    char *list;
    if (asprintf(&list, FILE_HEAP_LIBRARY "%s%s", others ? ":" : "", others ? others : "") < 0) return false;
    int status = setenv("LD_PRELOAD", list, 1);
    free(list);
    return status == 0;
}

/// Undoes `push_preload_entry`. Returns whether the entry was there.
static bool pop_preload_entry(void) {
    const char *list = getenv("LD_PRELOAD");
    size_t length = strlen(FILE_HEAP_LIBRARY);
    if (!list || strcspn(list, ":") != length || strncmp(list, FILE_HEAP_LIBRARY, length) != 0) return false;
    if (list[length] == ':') {
        setenv("LD_PRELOAD", list + length + 1, 1);
    } else {
        unsetenv("LD_PRELOAD");
    }
    return true;
}

/// Executes this program again with the heap preloaded. Returns only on failure, with an errno.
static int restart(char *const *arguments) {
    if (!push_preload_entry()) return ENOMEM;
    // exec keeps the calling thread's signal mask, and Swift's worker threads block SIGINT and SIGTERM.
    sigset_t none, original;
    sigemptyset(&none);
    pthread_sigmask(SIG_SETMASK, &none, &original);
    // Executing /proc/self/exe would rename the process to "exe".
    execv((const char *)getauxval(AT_EXECFN), arguments);
    int error = errno;
    pthread_sigmask(SIG_SETMASK, &original, NULL);
    pop_preload_entry();
    return error;
}

size_t file_heap_room(const char *folder) {
    struct statfs system;
    if (statfs(folder, &system) != 0 || system.f_type == TMPFS_MAGIC || system.f_type == RAMFS_MAGIC) return 0;
    return (size_t)system.f_bsize * system.f_bavail;
}

bool file_heap_is_preloaded(void) { return quorum_library_find(&heap, "malloc") == dlsym(RTLD_DEFAULT, "malloc"); }

const char *file_heap_preload(char *const *arguments) {
    // dlopen replaces nothing, but it fails on a missing library, whereas LD_PRELOAD only prints a warning.
    const char *problem = quorum_library_load(&heap);
    if (problem) return problem;
    bool has_restarted = pop_preload_entry();
    if (file_heap_is_preloaded()) return NULL;
    // In both of these cases the program would restart forever.
    if (has_restarted) return "another malloc takes precedence";
    if (getauxval(AT_SECURE)) return "a program with setuid, setgid or file capabilities ignores LD_PRELOAD";
    return strerror(restart(arguments));
}

QUORUM_FORWARD(
    &heap, int, file_heap_open,
    (const char *folder, size_t min_block_size, size_t anonymous_bytes, bool is_optional, const char *error,
     const char *output),
    (folder, min_block_size, anonymous_bytes, is_optional, error, output))
QUORUM_FORWARD(&heap, void, file_heap_release_pages, (void), ())
QUORUM_FORWARD(&heap, size_t, file_heap_peak, (void), ())
