# Compatibility with the releases, each named by its commit. testing.md says how to add one.
set(releases dc251d5 3f56db3 1e6be05 0946ab1)
set(versions 0.1 0.2 0.3 0.4)
list(GET releases -1 latest)
set(latest_release ${latest} PARENT_SCOPE)
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(e2e ${here}/../e2e)
set(programs ${PROJECT_BINARY_DIR}/released)

# Sets `labels` for a test that needs the programs of these commits. CI builds only the latest
# release, so a test that needs any other runs nightly.
function(choose_labels commits)
    if(commits STREQUAL latest)
        set(labels all history PARENT_SCOPE)
    else()
        set(labels all history nightly PARENT_SCOPE)
    endif()
endfunction()

# add_mixed_test(NAME RELEASES commit... COMMAND script [argument...]) registers a script that runs
# today's program beside those of releases, which it finds in RELEASED, RELEASED_2 and so on.
function(add_mixed_test name)
    cmake_parse_arguments(PARSE_ARGV 1 test "" "" "RELEASES;COMMAND")
    set(variable RELEASED)
    set(number 1)
    foreach(commit ${test_RELEASES})
        list(APPEND variables ${variable}=${programs}/${commit}/fedcat)
        math(EXPR number "${number} + 1")
        set(variable RELEASED_${number})
    endforeach()
    choose_labels("${test_RELEASES}")
    fc_add_test(${name} COMMAND bash ${test_COMMAND} LABELS ${labels} NEEDS fedcat skew
                ENVIRONMENT ${variables} SKEW=$<TARGET_FILE:skew>)
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED "${test_RELEASES}")
endfunction()

# These need only the files that a release wrote.
foreach(commit version IN ZIP_LISTS releases versions)
    set(name release_${commit})
    fc_add_test(${name}_stored COMMAND ${here}/stored ${commit} NEEDS fedcat)
    fc_add_test(${name}_interface COMMAND ${here}/interface ${commit} NEEDS fedcat fedcat-sim)
    if(version VERSION_GREATER_EQUAL 0.3)
        fc_add_test(${name}_state COMMAND ${here}/state ${commit} NEEDS fedcat)
    endif()
endforeach()

# These need its program.
foreach(commit version IN ZIP_LISTS releases versions)
    set(name release_${commit})
    set(packages "")
    if(version VERSION_LESS 0.3)
        set(packages history)
    endif()
    choose_labels(${commit})
    fc_add_test(${name}_build COMMAND ${here}/build ${commit} ${programs}/${commit}/fedcat
                LABELS ${labels} PACKAGES ${packages} COST 100)
    set_tests_properties(${name}_build PROPERTIES FIXTURES_SETUP ${commit} PROCESSORS 2)

    set(mixed RELEASES ${commit} COMMAND)
    add_mixed_test(${name}_answers ${mixed} ${here}/answers)
    add_mixed_test(${name}_rollback ${mixed} ${here}/rollback)
    add_mixed_test(${name}_founds ${mixed} ${here}/together old)
    add_mixed_test(${name}_joins ${mixed} ${here}/together new)
    add_mixed_test(${name}_hub ${mixed} ${here}/hubs old)
    add_mixed_test(${name}_providers ${mixed} ${here}/hubs new)
    add_mixed_test(${name}_runbook ${mixed} ${here}/../runbooks/rollback)
    foreach(script private blocks blocks_lasting ruleset clock verdicts erase)
        file(GLOB path ${e2e}/*/test_${script}.sh)
        add_mixed_test(${name}_${script} ${mixed} ${path})
    endforeach()
    if(version VERSION_LESS 0.3) # these only carry restricted offers
        add_mixed_test(${name}_restricted ${mixed} ${here}/restricted)
    else()
        add_mixed_test(${name}_restricted ${mixed} ${here}/groups)
        add_mixed_test(${name}_contacts ${mixed} ${e2e}/governance/test_contacts.sh)
        add_mixed_test(${name}_restore ${mixed} ${e2e}/operations/test_restore_machine.sh)
        add_mixed_test(${name}_takeover ${mixed} ${e2e}/operations/test_takeover.sh)
        add_mixed_test(${name}_robustness ${mixed} ${here}/../robustness/mixed)
    endif()
    if(version VERSION_GREATER_EQUAL 0.4) # stored data that the release's files lack
        foreach(script administrators contacts harvests replaced_key)
            add_mixed_test(${name}_upgrade_${script} ${mixed} ${here}/upgrade/${script})
        endforeach()
        add_mixed_test(${name}_upgrade_sheet ${mixed} ${e2e}/ingest/test_sheet_old_export.sh)
    endif()
endforeach()

set(life ${e2e}/sync/test_federation_life.sh)
add_mixed_test(release_${latest}_federation_life RELEASES ${latest} COMMAND ${life})
add_mixed_test(release_federation_life RELEASES ${releases} COMMAND ${life})
set_tests_properties(release_${latest}_federation_life release_federation_life PROPERTIES COST 200)
add_mixed_test(release_three_versions RELEASES dc251d5 3f56db3 COMMAND ${here}/together new)
add_mixed_test(release_1e6be05_robustness_fails RELEASES 1e6be05
               COMMAND ${here}/../robustness/finds_faults)
