# Writes the C file that defines fc_build_commit(), and touches it only if the revision changed.
#   cmake -DSOURCE=source-folder -DOUTPUT=commit.c -P commit.cmake
set(commit "$Format:%H$") # `git archive` fills this in, see .gitattributes
if(NOT commit MATCHES "^[0-9a-f]+$")
    set(commit unknown)
endif()

# Without .git of its own, the source may be a copy inside some other repository.
if(EXISTS ${SOURCE}/.git)
    set(git git --no-optional-locks -C ${SOURCE})
    set(sources CMakeLists.txt store net sim)
    execute_process(COMMAND ${git} rev-parse HEAD OUTPUT_VARIABLE head RESULT_VARIABLE status
                    OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
    if(status EQUAL 0)
        execute_process(COMMAND ${git} diff --no-ext-diff --no-color --full-index HEAD -- ${sources}
                        OUTPUT_VARIABLE changes)
        execute_process(COMMAND ${git} ls-files --others --exclude-standard -- ${sources}
                        COMMAND grep -E "\\.(c|h|yaml)$"
                        COMMAND ${git} hash-object --stdin-paths OUTPUT_VARIABLE added)
        set(commit ${head})
        if(NOT "${changes}${added}" STREQUAL "")
            string(SHA256 digest "${changes}${added}")
            string(SUBSTRING ${digest} 0 8 digest)
            string(APPEND commit "-dirty-${digest}")
        endif()
    endif()
endif()

file(CONFIGURE OUTPUT ${OUTPUT} CONTENT [[#include "sim/results/build.h"

const char *fc_build_commit(void)
{
    return "@commit@";
}
]] @ONLY)
