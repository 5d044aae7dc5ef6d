# Compatibility with the releases, each named by its commit. testing.md says how to add one.
set(before_groups dc251d5 3f56db3) # 0.1.0, 0.2.0
set(releases ${before_groups} 1e6be05) # 0.3.0
list(GET releases -1 latest)
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(programs ${PROJECT_BINARY_DIR}/released)

# add_mixed_test(NAME RELEASES commit... COMMAND script [argument...]) registers a script that runs
# today's program beside those of releases, which it finds in RELEASED, RELEASED_2 and so on.
function(add_mixed_test name)
    cmake_parse_arguments(PARSE_ARGV 1 test "" "" "RELEASES;COMMAND;LABELS")
    set(variable RELEASED)
    set(number 1)
    foreach(commit ${test_RELEASES})
        list(APPEND variables ${variable}=${programs}/${commit}/fedcat)
        math(EXPR number "${number} + 1")
        set(variable RELEASED_${number})
    endforeach()
    fc_add_test(${name} COMMAND bash ${test_COMMAND} LABELS all history ${test_LABELS}
                NEEDS fedcat skew PACKAGES history ENVIRONMENT ${variables} SKEW=$<TARGET_FILE:skew>)
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED "${test_RELEASES}")
endfunction()

foreach(commit ${releases})
    set(name release_${commit})
    fc_add_test(${name}_stored COMMAND ${here}/stored ${commit} NEEDS fedcat)
    fc_add_test(${name}_interface COMMAND ${here}/interface ${commit} NEEDS fedcat fedcat-sim)

    fc_add_test(${name}_build COMMAND ${here}/build ${commit} ${programs}/${commit}/fedcat
                LABELS all history PACKAGES history COST 100)
    set_tests_properties(${name}_build PROPERTIES FIXTURES_SETUP ${commit} PROCESSORS 2)
    if(commit IN_LIST before_groups) # they only carry restricted offers
        add_mixed_test(${name}_restricted RELEASES ${commit} COMMAND ${here}/restricted)
    else()
        add_mixed_test(${name}_restricted RELEASES ${commit} COMMAND ${here}/groups)
    endif()
    foreach(script answers rollback)
        add_mixed_test(${name}_${script} RELEASES ${commit} COMMAND ${here}/${script})
    endforeach()
    # release_federation_life has every release in one federation. These take one at a time.
    set(labels nightly)
    if(commit STREQUAL latest)
        set(labels "")
    endif()
    set(mixed RELEASES ${commit} LABELS ${labels} COMMAND)
    add_mixed_test(${name}_founds ${mixed} ${here}/together old)
    add_mixed_test(${name}_joins ${mixed} ${here}/together new)
    add_mixed_test(${name}_hub ${mixed} ${here}/hubs old)
    add_mixed_test(${name}_providers ${mixed} ${here}/hubs new)
    add_mixed_test(${name}_runbook ${mixed} ${here}/../runbooks/rollback)
    foreach(script private blocks blocks_lasting ruleset clock verdicts erase)
        file(GLOB path ${here}/../e2e/*/test_${script}.sh)
        add_mixed_test(${name}_${script} ${mixed} ${path})
    endforeach()
endforeach()
add_mixed_test(release_${latest}_contacts RELEASES ${latest} COMMAND ${here}/../e2e/governance/test_contacts.sh)
fc_add_test(release_1e6be05_state COMMAND ${here}/state NEEDS fedcat)
add_mixed_test(release_${latest}_restore RELEASES ${latest}
               COMMAND ${here}/../e2e/operations/test_restore_machine.sh)
add_mixed_test(release_${latest}_takeover RELEASES ${latest} COMMAND ${here}/../e2e/operations/test_takeover.sh)
add_mixed_test(release_three_versions RELEASES ${before_groups} COMMAND ${here}/together new)
add_mixed_test(release_federation_life RELEASES ${before_groups} ${latest}
               COMMAND ${here}/../e2e/sync/test_federation_life.sh)
set_tests_properties(release_federation_life PROPERTIES COST 200)
add_mixed_test(release_${latest}_robustness RELEASES ${latest} COMMAND ${here}/../robustness/mixed)
add_mixed_test(release_1e6be05_robustness_fails RELEASES 1e6be05
               COMMAND ${here}/../robustness/finds_faults)
