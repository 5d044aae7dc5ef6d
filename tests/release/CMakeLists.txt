# The stored data of every release in releases.txt, and the interface and the program of the latest.
# A release is named by its commit.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS releases.txt)
file(STRINGS releases.txt rows REGEX "^[^#]")
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(e2e ${here}/../e2e)

# These need only the files that a release wrote.
foreach(row IN LISTS rows)
    if(NOT row MATCHES "^([0-9a-f]+) +[0-9]+\\.[0-9]+\\.[0-9]+ +([0-9a-f]+|-)$")
        message(FATAL_ERROR "releases.txt: expected a commit, a version and a digest: ${row}")
    endif()
    set(commit ${CMAKE_MATCH_1})
    set(state_digest ${CMAKE_MATCH_2})
    fc_add_test(release_${commit}_stored COMMAND ${here}/stored ${commit} NEEDS fedcat)
    if(NOT state_digest STREQUAL "-")
        fc_add_test(release_${commit}_state COMMAND ${here}/state ${commit} NEEDS fedcat)
    endif()
    set(latest ${commit})
endforeach()
set(latest_release ${latest} PARENT_SCOPE)
fc_add_test(release_${latest}_interface COMMAND ${here}/interface ${latest} NEEDS fedcat fedcat-sim)

# Sets `script` to the upgrade test of this name, which is in upgrade/ or else an end-to-end test.
function(find_upgrade_script name)
    set(script ${here}/upgrade/${name})
    if(NOT EXISTS ${script})
        file(GLOB script ${e2e}/*/test_${name}.sh)
    endif()
    set(script ${script} PARENT_SCOPE)
endfunction()

file(GLOB fixtures CONFIGURE_DEPENDS fixtures/*/*.tar.xz)
if(FEDCAT_SANITIZE) # these preload a library, which AddressSanitizer does not allow
    set(fixtures "")
endif()
foreach(fixture IN LISTS fixtures)
    string(REGEX MATCH "([0-9a-f]+)/([a-z_]+)\\.tar\\.xz$" _ ${fixture})
    set(name release_${CMAKE_MATCH_1}_upgrade_${CMAKE_MATCH_2})
    find_upgrade_script(${CMAKE_MATCH_2})
    fc_add_script(${name} ${script} LABELS all always NEEDS skew
                  ENVIRONMENT FIXTURE=${fixture} SKEW=$<TARGET_FILE:skew>)
endforeach()

# The rest need the latest release's program. It is optimised because its instructions are counted,
# and another linker alone would change them by up to 3 %. Its build shares the processors with the
# whole default suite, so it can take as long as that.
set(program ${PROJECT_BINARY_DIR}/released/${latest}/fedcat)
fc_add_test(release_${latest}_build LABELS all history TIMEOUT 3600
            COMMAND ${here}/build ${latest} ${program} --optimised --with-simulator
            ENVIRONMENT "LDFLAGS=${CMAKE_EXE_LINKER_FLAGS}")
set_tests_properties(release_${latest}_build PROPERTIES FIXTURES_SETUP ${latest})

fc_add_test(instructions LABELS all history always NEEDS fedcat fedcat-sim PACKAGES valgrind
            COMMAND ${here}/../instructions/run ${latest} ${program} $<TARGET_FILE:fedcat>)
set_tests_properties(instructions PROPERTIES FIXTURES_REQUIRED ${latest})

# add_mixed_test(NAME SCRIPT [ARGUMENTS argument...] [LABELS label...]) registers a script that finds
# that program in RELEASED.
function(add_mixed_test name script)
    cmake_parse_arguments(PARSE_ARGV 2 test "" "" "ARGUMENTS;LABELS")
    fc_add_script(release_${latest}_${name} ${script} ARGUMENTS ${test_ARGUMENTS}
                  LABELS all history ${test_LABELS} NEEDS skew
                  ENVIRONMENT RELEASED=${program} SKEW=$<TARGET_FILE:skew>)
    set_tests_properties(release_${latest}_${name} PROPERTIES FIXTURES_REQUIRED ${latest})
endfunction()

add_mixed_test(answers answers LABELS always)
foreach(name administrators attestations buyer_filters contacts deferred_batch harvests mirrors
        move pins price_lists receipts replaced_key sheet_old_export sheet_old_services
        sheet_price_columns)
    find_upgrade_script(${name})
    add_mixed_test(upgrade_${name} ${script})
endforeach()

# The rolling upgrade: federations of both programs.
add_mixed_test(founds together ARGUMENTS old LABELS always)
add_mixed_test(joins together ARGUMENTS new LABELS always)
add_mixed_test(hub hubs ARGUMENTS old)
add_mixed_test(providers hubs ARGUMENTS new)
add_mixed_test(restricted groups)
add_mixed_test(attestations attestations)
add_mixed_test(runbook ../runbooks/upgrade)
add_mixed_test(robustness ../robustness/mixed)
foreach(name blocks contacts federation_life healing large_changes private retired_keys ruleset
        submit_releases)
    file(GLOB script ${e2e}/*/test_${name}.sh)
    add_mixed_test(${name} ${script})
endforeach()
