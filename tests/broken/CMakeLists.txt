# Each broken build of the simulator breaks one rule, and the simulator's check must notice.
add_library(fc_sim_main OBJECT ${PROJECT_SOURCE_DIR}/sim/main.c)
target_link_libraries(fc_sim_main PUBLIC fc_sim)

# Adds broken_RULE, unless it exists, from RULE.c or the given sources. Each function F for which
# they define __wrap_F is wrapped.
function(fc_add_broken rule)
    if(TARGET broken_${rule})
        return()
    endif()
    set(sources ${ARGN})
    if(NOT sources)
        set(sources ${rule}.c)
    endif()
    add_executable(broken_${rule} ${sources})
    target_link_libraries(broken_${rule} PRIVATE fc_sim_main)
    target_compile_options(broken_${rule} PRIVATE -Wno-missing-prototypes -Wno-unused-function)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources})
    foreach(source ${sources})
        file(READ ${source} text)
        string(REGEX MATCHALL "__wrap_[a-z0-9_]+" wraps "${text}")
        list(TRANSFORM wraps REPLACE "^__wrap_" "-Wl,--wrap=")
        target_link_options(broken_${rule} PRIVATE ${wraps})
    endforeach()
endfunction()

fc_add_broken(root root_load.c root_apply.c)

# Random seeds find most of these. The last three need a scenario of their own.
set(says_imposed "does not mark an imposed key")
set(says_links "only dials out")
set(says_visits "is eclipsed")
set(says_removed "no longer a member")
foreach(rule links visits removed)
    set(find_${rule} run ${CMAKE_CURRENT_SOURCE_DIR}/${rule}.yaml)
endforeach()
foreach(rule sync graft signature root frozen takedown imposed links visits removed)
    if(NOT DEFINED find_${rule})
        set(find_${rule} check --count 1000)
    endif()
    fc_add_broken(${rule})
    fc_add_test(sim_check_broken_${rule} NEEDS broken_${rule} ENVIRONMENT "SAYS=${says_${rule}}"
                COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:broken_${rule}> ${find_${rule}})
endforeach()

# The first line of each regression scenario names the build that brings its bug back.
file(GLOB scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/sim/regressions/*.yaml)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${scenarios})
foreach(scenario ${scenarios})
    get_filename_component(name ${scenario} NAME_WE)
    string(REPLACE - _ name ${name})
    file(STRINGS ${scenario} line LIMIT_COUNT 1)
    if(line MATCHES "^# broken_([a-z_]+) says: (.+)$")
        set(rule ${CMAKE_MATCH_1})
        set(says "${CMAKE_MATCH_2}")
        fc_add_broken(${rule})
        fc_add_test(sim_regression_${name} NEEDS fedcat-sim broken_${rule} ENVIRONMENT "SAYS=${says}"
                    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/regression $<TARGET_FILE:fedcat-sim>
                            $<TARGET_FILE:broken_${rule}> ${scenario})
    elseif(NOT line MATCHES "^# no broken build: .")
        message(SEND_ERROR "${scenario} names no broken build: begin it with "
                           "'# broken_RULE says: PATTERN' or '# no broken build: REASON'")
    endif()
endforeach()
