/* Replaces a static function of an included source file, which --wrap cannot reach.
 *
 * After `#define f NUMBERED(f)`, each mention of f gets the next number: its definition becomes
 * f_0, and its calls go to f_1, f_2 and so on, which the broken build defines. All names that are
 * numbered in one file share the count. */
#ifndef FC_TESTS_BROKEN_NUMBERED_H
#define FC_TESTS_BROKEN_NUMBERED_H

/* The replaced definition has no callers. */
#pragma GCC diagnostic ignored "-Wunused-function"

#define NUMBERED(name)                NUMBERED_AS(name##_, __COUNTER__)
#define NUMBERED_AS(prefix, number)   NUMBERED_JOIN(prefix, number)
#define NUMBERED_JOIN(prefix, number) prefix##number

#endif
