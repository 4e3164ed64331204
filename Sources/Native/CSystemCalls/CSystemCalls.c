#define _GNU_SOURCE
#include "CSystemCalls.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <malloc.h>
#include <sched.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#if defined(__x86_64__)
#define NATIVE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define NATIVE AUDIT_ARCH_AARCH64
#endif

int sync_file_system(int descriptor) { return syncfs(descriptor); }

void start_writeback(int descriptor, long offset, long length) {
    sync_file_range(descriptor, offset, length, SYNC_FILE_RANGE_WRITE);
}

void keep_free_memory(int bytes) {
    mallopt(M_MMAP_THRESHOLD, bytes);
    mallopt(M_TRIM_THRESHOLD, bytes);
}

int create_memory_file(void) { return memfd_create("quorum", MFD_CLOEXEC); }

void return_blocks_from(int bytes) { mallopt(M_MMAP_THRESHOLD, bytes); }

static _Atomic bool is_unbounded;

void declare_heap_unbounded(void) { is_unbounded = true; }

bool is_heap_unbounded(void) { return is_unbounded; }

/// Gives advice about the whole pages from `start` to `end`, if there are any.
static void advise(uintptr_t start, uintptr_t end, int advice) {
    const uintptr_t size = getpagesize(), first = (start + size - 1) / size * size;
    if (first + size <= end) madvise((void *)first, (end - first) / size * size, advice);
}

void request_huge_pages(const void *buffer, long length) {
    const uintptr_t min_length = 256 << 10, huge_size = 2 << 20;
    if (!is_unbounded || length < (long)min_length) return;
    const uintptr_t start = (uintptr_t)buffer, end = start + length;
    const uintptr_t huge_start = (start + huge_size - 1) / huge_size * huge_size, huge_end = end / huge_size * huge_size;
    if (huge_start >= huge_end) {
        advise(start, end, MADV_POPULATE_WRITE);
        return;
    }
    advise(huge_start, huge_end, MADV_HUGEPAGE);
    advise(start, huge_start, MADV_POPULATE_WRITE);
    advise(huge_end, end, MADV_POPULATE_WRITE);
}

void return_free_memory(void) { malloc_trim(0); }

void request_short_time_slice(void) {
    // struct sched_attr, copied because linux/sched/types.h conflicts with the headers of some glibc versions.
    struct {
        uint32_t size, policy;
        uint64_t flags;
        int32_t nice;
        uint32_t priority;
        uint64_t runtime, deadline, period;
    } attributes;
    if (syscall(SYS_sched_getattr, 0, &attributes, sizeof attributes, 0) != 0) return;
    attributes.runtime = 100000;
    syscall(SYS_sched_setattr, 0, &attributes, 0);
}

int forbid_sockets(void) {
#ifdef NATIVE
    // Also deny foreign architectures and the x32 ABI, which number system calls differently, and io_uring, which can
    // open sockets without calling socket(2).
    struct sock_filter filter[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, arch)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, NATIVE, 0, 4),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, 0x40000000, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, __NR_socket, 1, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, __NR_io_uring_setup, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EACCES),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    struct sock_fprog program = {.len = sizeof filter / sizeof *filter, .filter = filter};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return -1;
    return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_TSYNC, &program) == 0 ? 0 : -1;
#else
    errno = ENOSYS;
    return -1;
#endif
}

int allowed_processor_count(void)
{
    // One set holds 1,024 processors, and Linux supports 8,192.
    cpu_set_t allowed[8];
    if (sched_getaffinity(getpid(), sizeof allowed, allowed) != 0) return (int)sysconf(_SC_NPROCESSORS_ONLN);
    return CPU_COUNT_S(sizeof allowed, allowed);
}
