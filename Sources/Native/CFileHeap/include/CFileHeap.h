#pragma once
#include <stdbool.h>
#include <stddef.h>

// A heap that keeps large blocks in a memory-mapped file. It replaces malloc and read, so it lives in a shared library
// (the target HeapLibrary) that only processes that may have to spill load. This target loads it and forwards to it.

#define FILE_HEAP_LIBRARY "libQuorumHeap.so"

/// The free bytes for the file in a folder, or 0 if that is missing or itself in memory. This needs no library.
size_t file_heap_room(const char *folder);

/// Makes the library's malloc the process's. Unless it already is, executes the program again with `arguments` and
/// with the library in LD_PRELOAD. The same call in the restarted program restores LD_PRELOAD, so that child processes
/// do not inherit the heap.
///
/// Returns NULL on success, or else the reason for the failure.
const char *file_heap_preload(char *const *arguments);

/// Whether `file_heap_preload` has succeeded, which the functions below require.
bool file_heap_is_preloaded(void);

/// Serves blocks of at least `min_block_size` bytes from the heap from now on: up to `anonymous_bytes` from
/// ordinary memory, the rest from an unnamed file in `folder`. Call it once.
///
/// If the disk fills up, the process writes `error_text` to standard error and `output_text` to standard output and
/// exits with status 2. Both texts are copied. If the file `is_optional`, blocks without room in it stay in memory.
///
/// Returns 0 or an errno: EOPNOTSUPP if the folder is itself in memory.
int file_heap_open(
    const char *folder, size_t min_block_size, size_t anonymous_bytes, bool is_optional, const char *error_text,
    const char *output_text);

/// Unmaps the file's resident pages. Their content stays in the page cache or on disk and is faulted back in on access.
void file_heap_release_pages(void);

/// The file's high-water mark in bytes, an upper bound on the disk space it uses.
size_t file_heap_peak(void);
