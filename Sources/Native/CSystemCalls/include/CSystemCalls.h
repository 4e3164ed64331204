#pragma once
#include <stdbool.h>

// C library functions that Swift's Glibc module does not expose.

/// Flushes the whole file system that contains an open file: syncfs(2).
///
/// Returns 0, or -1 with errno set.
int sync_file_system(int descriptor);

/// Starts writing a range of a file to the disk, without waiting for it: sync_file_range(2).
void start_writeback(int descriptor, long offset, long length);

/// Makes malloc keep up to this much freed memory for reuse, which saves page faults: mallopt(3).
void keep_free_memory(int bytes);

/// Makes malloc return blocks of at least this size to the system as soon as they are freed: mallopt(3).
void return_blocks_from(int bytes);

/// Declares that the process has ample memory, and that none of its heap spills to a file.
void declare_heap_unbounded(void);

bool is_heap_unbounded(void);

/// Asks for transparent huge pages in a buffer that is about to be filled, which saves page faults: madvise(2).
/// The parts that no huge page covers are mapped at once, which takes a third less time than a fault for each page.
/// It does nothing unless the heap is unbounded.
void request_huge_pages(const void *start, long length);

/// Returns malloc's free pages to the system: malloc_trim(3).
void return_free_memory(void);

/// Requests a 0.1 ms time slice for the calling thread, so that it preempts busy threads when it wakes:
/// sched_setattr(2). Has no effect before Linux 6.12.
void request_short_time_slice(void);

/// Permanently makes socket(2) fail with EACCES in all threads of this process and its children: seccomp(2).
///
/// Returns 0, or -1 if the kernel lacks seccomp filters or another thread cannot be synchronised.
int forbid_sockets(void);

/// Opens an anonymous in-memory file that is closed on exec: memfd_create(2).
///
/// Returns its descriptor, or -1 with errno set.
int create_memory_file(void);

/// Returns the number of processors on which the process's main thread may run: sched_getaffinity(2).
int allowed_processor_count(void);
