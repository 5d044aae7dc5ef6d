/* Preloaded into a program: sysconf says that pages are four times as large as they are. */
#define _GNU_SOURCE
#include <unistd.h>

long real_sysconf(int name) __asm__("__sysconf"); /* glibc's second name for it */

long sysconf(int name)
{
    const long value = real_sysconf(name);
    return name == _SC_PAGESIZE ? 4 * value : value;
}
