// arc4random_buf for glibc before 2.36, which added it. Expat and libarchive call it. See bundle/manylinux.py.

#include <errno.h>
#include <stdlib.h>
#include <sys/random.h>

void arc4random_buf(void *buffer, size_t size) {
    for (size_t filled = 0; filled < size;) {
        ssize_t count = getrandom((char *)buffer + filled, size - filled, 0);
        if (count >= 0) {
            filled += (size_t)count;
        } else if (errno != EINTR) {
            // The function cannot report an error, so glibc's also ends the process.
            abort();
        }
    }
}
