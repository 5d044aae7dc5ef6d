/* The source revision that the program was built from. */
#ifndef FC_SIM_BUILD_H
#define FC_SIM_BUILD_H

/* A git commit; followed by "-dirty-" and a hash of the changes if the sources differed from it;
 * or "unknown". sim/commit.cmake generates the definition for fedcat-sim. */
const char *fc_build_commit(void);

#endif
