#define _GNU_SOURCE
#include "FileHeap.h"
#include "CFileHeap.h"
#include "Extents.h"
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/magic.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/vfs.h>
#include <unistd.h>

#define NO_FILE (-1)
/// The allocation granularity in bytes.
#define UNIT ((size_t)1 << 16)
/// The address space reserved for the file: 1 TiB.
#define FILE_LENGTH ((size_t)1 << 40)
/// What the file leaves free on its disk, for the file system's own records and for a report.
#define SPARE_BYTES ((size_t)1 << 22)
/// Free blocks of ordinary memory go back to the system from this many units on.
#define MIN_RETURNED_UNITS 64
/// The same for the file.
#define MIN_DISCARDED_UNITS 2048
/// How much of the ordinary memory may have huge pages.
#define HUGE_PAGE_BYTES ((size_t)1 << 30)
/// This many extra major faults, a few seconds of disk time, show that pages are being evicted.
#define EVICTION_FAULTS ((size_t)1 << 16)

/// An address range backed by anonymous memory or by the file.
typedef struct {
    char *start;
    int file;
    extents space;
    /// The units of all its blocks.
    size_t allocated;
    /// The length of each block in units, indexed by its first unit.
    uint32_t *counts;
} region;

_Atomic size_t file_heap_min_block_size = SIZE_MAX;
_Atomic uintptr_t file_heap_start;
_Atomic size_t file_heap_length;

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static region in_memory = {.file = NO_FILE};
static region on_disk = {.file = NO_FILE};
static const char *disk_full_error, *disk_full_output;
static bool is_file_optional;

static _Noreturn void exit_disk_full(void) {
    // There is nowhere to report a failed write.
    if (write(STDERR_FILENO, disk_full_error, strlen(disk_full_error)) < 0) {}
    if (write(STDOUT_FILENO, disk_full_output, strlen(disk_full_output)) < 0) {}
    _exit(2);
}

void file_heap_handle_fault(const void *address) {
    if (on_disk.file != NO_FILE && (uintptr_t)address - (uintptr_t)on_disk.start < FILE_LENGTH) exit_disk_full();
}

/// Touching a page of the file raises SIGBUS if the disk has no room for it.
static void on_bus_error(int number, siginfo_t *fault, void *context) {
    (void)context;
    file_heap_handle_fault(fault->si_addr);
    // Any other fault recurs on return and then gets the default action.
    signal(number, SIG_DFL);
}

/// Returns the descriptor of a new file that has already lost its name, or -1 with errno set.
static int open_and_unlink(const char *folder) {
    char path[PATH_MAX + sizeof "/quorum-XXXXXX"];
    snprintf(path, sizeof path, "%s/quorum-XXXXXX", folder);
    int file = mkostemp(path, O_CLOEXEC);
    if (file >= 0) unlink(path);
    return file;
}

/// Creates an unnamed sparse file. Returns its descriptor or a negated errno.
static int open_unnamed_file(const char *folder) {
    struct statfs system;
    if (statfs(folder, &system) != 0) return -errno;
    if (system.f_type == TMPFS_MAGIC || system.f_type == RAMFS_MAGIC) return -EOPNOTSUPP;
    int file = open(folder, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
    // Before Linux 6.10, the overlayfs of containers has no O_TMPFILE. Kernels without any report EISDIR.
    if (file < 0 && (errno == EOPNOTSUPP || errno == EISDIR)) file = open_and_unlink(folder);
    if (file < 0) return -errno;
    // Make ftruncate fail rather than kill the process if RLIMIT_FSIZE is too low.
    signal(SIGXFSZ, SIG_IGN);
    if (ftruncate(file, FILE_LENGTH) == 0) return file;
    int error = errno;
    close(file);
    return -error;
}

/// Whether the file, of which `units` have been used, has outgrown the page cache. In that case there are more major
/// faults than first touches can explain. An optional file is only used where memory is short, so its size tells.
static bool is_read_from_disk(size_t units) {
    if (is_file_optional && units > 2 * in_memory.space.limit) return true;
    struct rusage usage;
    return getrusage(RUSAGE_SELF, &usage) == 0 && (size_t)usage.ru_majflt > units * (UNIT / 4096) + EVICTION_FAULTS;
}

/// Maps the first `length` bytes of the file without populating any pages.
static void *map_file(char *start, size_t length, int file) {
    void *mapped = mmap(start, length, PROT_READ | PROT_WRITE, MAP_FIXED | MAP_SHARED, file, 0);
    if (mapped == MAP_FAILED) return mapped;
    // With 2 MiB pages, hundreds of megabytes could become resident between two polls of the monitor.
    madvise(mapped, length, MADV_NOHUGEPAGE);
    // Read-ahead creates large folios, and ext4 walks a whole folio on the first write to each of its pages. It only
    // pays off once pages really come from the disk.
    if (!is_read_from_disk(length / UNIT)) madvise(mapped, length, MADV_RANDOM);
    return mapped;
}

static bool map(region *part, char *start, size_t length) {
    int anonymous = MAP_FIXED | MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE;
    part->start = part->file == NO_FILE ? mmap(start, length, PROT_READ | PROT_WRITE, anonymous, NO_FILE, 0)
                                        : map_file(start, length, part->file);
    part->space.limit = length / UNIT;
    part->counts = mmap(
        NULL, length / UNIT * sizeof *part->counts, PROT_READ | PROT_WRITE,
        MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    return part->start != MAP_FAILED && part->counts != MAP_FAILED;
}

int file_heap_open(
    const char *folder, size_t min_block_size, size_t anonymous_bytes, bool is_optional, const char *error_text,
    const char *output_text
) {
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
    return ENOTSUP;
#endif
    size_t anonymous_length = (anonymous_bytes + UNIT - 1) / UNIT * UNIT;
    size_t length = anonymous_length + FILE_LENGTH;
    char *start = mmap(NULL, length, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (start == MAP_FAILED) return errno;
    on_disk.file = open_unnamed_file(folder);
    if (on_disk.file < 0) return -on_disk.file;
    if (!map(&in_memory, start, anonymous_length)) return errno;
    if (!map(&on_disk, start + anonymous_length, FILE_LENGTH)) return errno;
    // Huge pages save page faults, but round up what is resident, so they are only for a machine with memory to spare.
    if (is_optional && anonymous_length >= HUGE_PAGE_BYTES) madvise(start, HUGE_PAGE_BYTES, MADV_HUGEPAGE);
    is_file_optional = is_optional;
    disk_full_error = strdup(error_text);
    disk_full_output = strdup(output_text);
    if (!disk_full_error || !disk_full_output) return ENOMEM;
    struct sigaction action = {.sa_sigaction = on_bus_error, .sa_flags = SA_SIGINFO};
    if (sigaction(SIGBUS, &action, NULL) != 0) return errno;
    atomic_store(&file_heap_start, (uintptr_t)start);
    atomic_store(&file_heap_length, length);
    atomic_store(&file_heap_min_block_size, min_block_size);
    return 0;
}

/// Whether the file can grow from `start` to `end` units.
///
/// A page normally gets its disk space on its first write. An optional file reserves it now, because a block cannot
/// move back to memory later.
static bool grow_file(size_t start, size_t end) {
    size_t bytes = (end - start) * UNIT;
    struct statfs system;
    if (fstatfs(on_disk.file, &system) == 0 && bytes + SPARE_BYTES > system.f_bavail * (size_t)system.f_bsize) {
        return false;
    }
    return !is_file_optional || fallocate(on_disk.file, 0, (off_t)(start * UNIT), (off_t)bytes) == 0 ||
           errno == EOPNOTSUPP;
}

static void *allocate_from(region *part, size_t count, bool zeroed) {
    size_t first;
    pthread_mutex_lock(&lock);
    size_t high_water = part->space.high_water;
    // No block takes more than half of what is left. That sends columns to the file, since they are read in order,
    // and keeps memory for the smaller tables with random access.
    bool is_allocated =
        2 * count <= part->space.limit - part->allocated && extents_allocate(&part->space, count, &first);
    if (is_allocated && part->file != NO_FILE && first + count > high_water && !grow_file(high_water, first + count)) {
        if (!is_file_optional) exit_disk_full();
        extents_free(&part->space, first, count);
        part->space.high_water = high_water;
        is_allocated = false;
    }
    if (is_allocated) part->allocated += count;
    pthread_mutex_unlock(&lock);
    if (!is_allocated) return NULL;
    size_t end = first + count;
    size_t used = first >= high_water ? 0 : (end < high_water ? end : high_water) - first;
    char *block = part->start + first * UNIT;
    // Units that were never allocated are already zero.
    if (zeroed) memset(block, 0, used * UNIT);
    part->counts[first] = (uint32_t)count;
    return block;
}

void *file_heap_allocate(size_t bytes, bool zeroed) {
    if (bytes > FILE_LENGTH) return NULL;
    size_t count = (bytes + UNIT - 1) / UNIT;
    void *block = allocate_from(&in_memory, count, zeroed);
    return block ? block : allocate_from(&on_disk, count, zeroed);
}

static region *region_of(const void *block) { return (const char *)block < on_disk.start ? &in_memory : &on_disk; }

size_t file_heap_size(const void *block) {
    const region *part = region_of(block);
    return part->counts[((const char *)block - part->start) / UNIT] * UNIT;
}

/// Drops the content of a freed part of the file, which would be written to the disk and read back for the next block.
///
/// While the file fits into the page cache, its pages are kept, because a new one costs far more than remapping one.
static void discard(size_t first, size_t count) {
    if (!is_read_from_disk(file_heap_peak() / UNIT)) return;
    off_t start = (off_t)(first * UNIT), length = (off_t)(count * UNIT);
    fallocate(on_disk.file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, start, length);
    if (is_file_optional) fallocate(on_disk.file, 0, start, length);
}

void file_heap_free(void *block) {
    region *part = region_of(block);
    size_t first = ((char *)block - part->start) / UNIT;
    size_t count = part->counts[first];
    if (part->file == NO_FILE && count >= MIN_RETURNED_UNITS) madvise(block, count * UNIT, MADV_DONTNEED);
    if (part->file != NO_FILE && count >= MIN_DISCARDED_UNITS) discard(first, count);
    pthread_mutex_lock(&lock);
    extents_free(&part->space, first, count);
    part->allocated -= count;
    pthread_mutex_unlock(&lock);
}

void file_heap_release_pages(void) {
    if (on_disk.file == NO_FILE) return;
    pthread_mutex_lock(&lock);
    size_t end = on_disk.space.high_water;
    pthread_mutex_unlock(&lock);
    if (end == 0) return;
    // Remapping in place is atomic: threads that fault meanwhile block instead of bringing in more pages.
    if (map_file(on_disk.start, end * UNIT, on_disk.file) == MAP_FAILED) {
        madvise(on_disk.start, end * UNIT, MADV_DONTNEED);
    }
}

size_t file_heap_peak(void) {
    pthread_mutex_lock(&lock);
    size_t used = on_disk.space.high_water;
    pthread_mutex_unlock(&lock);
    return used * UNIT;
}
