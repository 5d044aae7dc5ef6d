# fc_add_test(NAME COMMAND program [argument...] [TIMEOUT seconds] [LABELS label...]
#             [NEEDS target...] [PACKAGES section...] [ENVIRONMENT NAME=value...])
#
# Registers a test together with what tests/run must build (NEEDS) and install (PACKAGES, sections
# of node/debian-packages) before it. Both are stored as CTest labels. A program that is a target
# is needed without being named. Exit status 77 means skipped.
#
# LABELS:
#   all        is not in the default suite. A test gets this if it is in `long_tests`, or needs a
#              package that takes long to install, such as Node.js, a browser or a server
#   nightly    runs only with --nightly, or in CI's rotation once it is in runner/costs.txt
#   always     is in the fixed part of every CI run, as the default suite is
#   readme     repeats a command of the README, which CI has run already
#   first      does not wait for what the other tests need
#   alone      keeps every processor busy by itself, so it runs when all other tests have ended
#   history    builds the latest release
#   sanitized  is left to the build with sanitizers if it runs there too
#   data       takes too long to run both with and without the public data
function(fc_add_test name)
    cmake_parse_arguments(PARSE_ARGV 1 test "" "TIMEOUT" "COMMAND;LABELS;NEEDS;PACKAGES;ENVIRONMENT")
    list(GET test_COMMAND 0 program)
    if(TARGET ${program})
        list(APPEND test_NEEDS ${program})
    else()
        list(APPEND test_PACKAGES script)
    endif()
    if(name IN_LIST long_tests OR test_PACKAGES MATCHES "chromium|nginx|node|promtool|site|soffice|virtuoso")
        list(APPEND test_LABELS all)
    endif()
    if(NOT test_TIMEOUT)
        set(test_TIMEOUT 1800) # ends a test that hangs, but no slow one on a busy machine
    endif()
    if(FEDCAT_SANITIZE)
        # The sanitizers guess the size of the thread-local data of a library that is loaded late.
        # At some addresses they guess wrong, and the check for leaks then crashes.
        list(APPEND test_ENVIRONMENT FEDCAT_SANITIZED=1 LSAN_OPTIONS=intercept_tls_get_addr=0)
    endif()
    list(APPEND test_ENVIRONMENT FEDCAT=$<TARGET_FILE:fedcat> FEDCAT_SIM=$<TARGET_FILE:fedcat-sim>)
    list(TRANSFORM test_NEEDS PREPEND target:)
    list(TRANSFORM test_PACKAGES PREPEND packages:)
    list(APPEND test_LABELS ${test_NEEDS} ${test_PACKAGES})
    add_test(NAME ${name} COMMAND ${test_COMMAND})
    set_tests_properties(${name} PROPERTIES TIMEOUT ${test_TIMEOUT} SKIP_RETURN_CODE 77
                         LABELS "${test_LABELS}" ENVIRONMENT "${test_ENVIRONMENT}")
endfunction()

# fc_add_script(NAME SCRIPT [ARGUMENTS argument...] [option of fc_add_test...])
#
# Registers a shell script that drives fedcat. Its line `require PROGRAM...` (tests/e2e/lib.sh)
# names its sections of node/debian-packages.
function(fc_add_script name script)
    cmake_parse_arguments(PARSE_ARGV 2 script "" "TIMEOUT" "ARGUMENTS;LABELS;NEEDS;ENVIRONMENT")
    cmake_path(ABSOLUTE_PATH script)
    file(STRINGS ${script} required REGEX "^require ")
    string(REGEX MATCHALL "[a-z0-9_-]+" sections "${required}")
    list(REMOVE_ITEM sections require)
    if(script_TIMEOUT)
        set(timeout TIMEOUT ${script_TIMEOUT})
    endif()
    fc_add_test(${name} COMMAND bash ${script} ${script_ARGUMENTS} ${timeout}
                LABELS ${script_LABELS} NEEDS fedcat ${script_NEEDS} PACKAGES ${sections}
                ENVIRONMENT ${script_ENVIRONMENT})
endfunction()
