# Compatibility with the releases, each named by its commit. A new release needs a word here and one
# in tests/api/check.mjs.
set(first dc251d5) # 0.1.0
set(latest 3f56db3) # 0.2.0
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(programs ${PROJECT_BINARY_DIR}/released)

# add_mixed_test(NAME RELEASES commit [commit] COMMAND script [argument...]) registers a script that
# runs today's program beside those of releases, which it finds in RELEASED and RELEASED_TOO.
function(add_mixed_test name)
    cmake_parse_arguments(PARSE_ARGV 1 test "" "" "RELEASES;COMMAND")
    list(GET test_RELEASES 0 one)
    list(GET test_RELEASES -1 other)
    fc_add_test(${name} COMMAND bash ${test_COMMAND} LABELS all history NEEDS fedcat skew
                PACKAGES history
                ENVIRONMENT RELEASED=${programs}/${one}/fedcat RELEASED_TOO=${programs}/${other}/fedcat
                            SKEW=$<TARGET_FILE:skew>)
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED "${test_RELEASES}")
endfunction()

foreach(commit ${first} ${latest})
    set(name release_${commit})
    fc_add_test(${name}_stored COMMAND ${here}/stored ${commit} LABELS data NEEDS fedcat)
    fc_add_test(${name}_interface COMMAND ${here}/interface ${commit} LABELS data
                NEEDS fedcat fedcat-sim)

    fc_add_test(${name}_build COMMAND ${here}/build ${commit} ${programs}/${commit}/fedcat
                LABELS all history PACKAGES history COST 100)
    set_tests_properties(${name}_build PROPERTIES FIXTURES_SETUP ${commit} PROCESSORS 2)
    add_mixed_test(${name}_founds RELEASES ${commit} COMMAND ${here}/together old)
    add_mixed_test(${name}_joins RELEASES ${commit} COMMAND ${here}/together new)
    add_mixed_test(${name}_hub RELEASES ${commit} COMMAND ${here}/hubs old)
    add_mixed_test(${name}_providers RELEASES ${commit} COMMAND ${here}/hubs new)
    add_mixed_test(${name}_answers RELEASES ${commit} COMMAND ${here}/answers)
    add_mixed_test(${name}_rollback RELEASES ${commit} COMMAND ${here}/rollback)
    add_mixed_test(${name}_private RELEASES ${commit} COMMAND ${here}/../e2e/test_private.sh)
    add_mixed_test(${name}_restricted RELEASES ${commit} COMMAND ${here}/restricted)
    add_mixed_test(${name}_blocks RELEASES ${commit} COMMAND ${here}/../e2e/test_blocks.sh)
    add_mixed_test(${name}_blocks_lasting RELEASES ${commit}
                   COMMAND ${here}/../e2e/test_blocks_lasting.sh)
    add_mixed_test(${name}_ruleset RELEASES ${commit} COMMAND ${here}/../e2e/test_ruleset.sh)
    add_mixed_test(${name}_runbook RELEASES ${commit} COMMAND ${here}/../runbooks/rollback)
    add_mixed_test(${name}_clock RELEASES ${commit} COMMAND ${here}/../e2e/test_clock.sh)
    add_mixed_test(${name}_verdicts RELEASES ${commit} COMMAND ${here}/../e2e/test_verdicts.sh)
    add_mixed_test(${name}_erase RELEASES ${commit} COMMAND ${here}/../e2e/test_erase.sh)
endforeach()
add_mixed_test(release_three_versions RELEASES ${first} ${latest} COMMAND ${here}/together new)
add_mixed_test(release_federation_life RELEASES ${first} ${latest}
               COMMAND ${here}/../e2e/test_federation_life.sh)
