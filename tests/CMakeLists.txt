# docs/develop/testing.md describes the kinds of tests; add_test.cmake how they are registered.
include(add_test.cmake)
# Left to --all, so that the default suite takes about ten minutes. No unit test belongs here.
set(long_tests e2e_test_bounded_work e2e_test_federation_life e2e_test_mapping_limits
    e2e_test_old_index e2e_test_own_labels e2e_test_replacements e2e_test_source_deletions
    robustness sim_capture sim_check_broken_takedown sim_check_on_disk sim_examples sim_studies)
pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka)

file(GLOB support CONFIGURE_DEPENDS support/*.c)
add_library(fc_test_helpers STATIC ${support})
target_link_libraries(fc_test_helpers PUBLIC fc_world fc_transport fc_lmdb PkgConfig::CMOCKA
                      PkgConfig::JANSSON PkgConfig::LMDB PkgConfig::SODIUM fc_msgpack)
target_compile_definitions(fc_test_helpers PUBLIC FEDCAT_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                           FEDCAT_BINARY_DIR="${PROJECT_BINARY_DIR}")
add_library(fc_test_support INTERFACE)
target_link_libraries(fc_test_support INTERFACE fc_test_helpers fc_node fc_sim)

if(FEDCAT_BENCH)
    add_subdirectory(bench)
endif()
if(NOT FEDCAT_TESTS)
    return()
endif()
set(here ${CMAKE_CURRENT_SOURCE_DIR})

set(checked ${here}/threads/checked)
if(FEDCAT_SANITIZE)
    set(unsanitized_labels nightly)
    set(unit_labels always)
else()
    set(sanitized_labels sanitized)
    set(unit_labels sanitized)
endif()
add_subdirectory(unit)
if(FEDCAT_TSAN)
    add_subdirectory(threads)
    return()
endif()
# Gives it a compile command for the linter.
add_library(note_names OBJECT EXCLUDE_FROM_ALL threads/note_names.c)
target_link_libraries(note_names PRIVATE fc_options)

# Every object of the core links, also those that no test calls.
add_executable(core_alone tools/core_alone.c)
target_link_libraries(core_alone PRIVATE fc_options
                      $<LINK_LIBRARY:WHOLE_ARCHIVE,fc_core,fc_replica,fc_util>)
set_target_properties(core_alone PROPERTIES LINK_LIBRARY_OVERRIDE "WHOLE_ARCHIVE,fc_replica,fc_util")
fc_add_test(core_alone COMMAND core_alone)

# fuzz/fuzz_*.c replays its corpus as a test, and is a libFuzzer program with FEDCAT_FUZZ.
file(GLOB fuzzers CONFIGURE_DEPENDS fuzz/fuzz_*.c)
add_library(fc_fuzz_replay OBJECT fuzz/replay.c)
target_link_libraries(fc_fuzz_replay PRIVATE fc_test_support)
foreach(source ${fuzzers})
    get_filename_component(name ${source} NAME_WE)
    add_executable(${name} ${source})
    target_link_libraries(${name} PRIVATE fc_test_support)
    if(FEDCAT_FUZZ)
        target_compile_options(${name} PRIVATE -fsanitize=fuzzer)
        target_link_options(${name} PRIVATE -fsanitize=fuzzer)
    else()
        target_link_libraries(${name} PRIVATE fc_fuzz_replay)
        fc_add_test(${name} COMMAND ${name} ${here}/fuzz/corpus/${name} LABELS ${unit_labels})
    endif()
endforeach()

# e2e/*/test_*.sh drive the real program, with the help of these tools.
add_executable(add_members tools/add_members.c bench/offers.c)
target_link_libraries(add_members PRIVATE fc_test_support)
add_executable(age_index tools/age_index.c)
target_link_libraries(age_index PRIVATE fc_store fc_lmdb)
add_executable(print_context tools/print_context.c)
target_link_libraries(print_context PRIVATE fc_node)
add_executable(withholding_hub ${PROJECT_SOURCE_DIR}/node/main.c tools/withholding_hub.c)
target_link_libraries(withholding_hub PRIVATE fc_node)
target_link_options(withholding_hub PRIVATE
                    -Wl,--wrap=fc_session_send,--wrap=fc_session_send_bytes)
add_library(skew MODULE tools/skew.c)
add_library(large_pages MODULE tools/large_pages.c)
add_library(jitter MODULE tools/jitter.c) # for tests/run --jitter
target_link_libraries(jitter PRIVATE fc_options)
file(GLOB scripts CONFIGURE_DEPENDS e2e/*/test_*.sh)
# --all runs each script once: those that feed parsers under the sanitizers, and the others without. A
# sanitized program takes three times as long to start, so these, with their hundreds of commands or
# their limits on memory, are among the others.
set(unsanitized arrival_order bounded_work ces_pointers convert dsp dsp_large edc_crawl http_limits
    import_large ldes ldes_ring mapping_limits own_labels phrases source_dataspace
    source_deletions source_events source_large strangers)
if(FEDCAT_SANITIZE) # these preload a library, which AddressSanitizer does not allow
    list(FILTER scripts EXCLUDE REGEX "/test_(caveats|clock|clock_alone|clock_jump|clock_votes|dated_prices|future_head|mirrors|own_checkpoints|snapshot|stale_lists)\\.sh$")
endif()
foreach(script ${scripts})
    get_filename_component(name ${script} NAME_WE)
    string(REGEX REPLACE "^test_" "" short ${name})
    file(STRINGS ${script} wants_data REGEX "have_data")
    set(labels "")
    if(short IN_LIST unsanitized OR
       NOT script MATCHES "/e2e/(ingest|http)/|_(governance_json|write_routes)\\.sh$")
        set(labels ${unsanitized_labels})
    elseif(NOT wants_data) # only the build without sanitizers also runs without the data
        set(labels ${sanitized_labels})
    endif()
    if(short MATCHES "^(dsp_statements|edc_crawl|ldes|source_dataspace)$")
        list(APPEND labels data)
    endif()
    fc_add_script(e2e_${name} ${script} NEEDS add_members age_index large_pages print_context skew
                  withholding_hub LABELS ${labels}
                  ENVIRONMENT ADD_MEMBERS=$<TARGET_FILE:add_members>
                              AGE_INDEX=$<TARGET_FILE:age_index> SKEW=$<TARGET_FILE:skew>
                              WITHHOLDING_HUB=$<TARGET_FILE:withholding_hub>
                              LARGE_PAGES=$<TARGET_FILE:large_pages>
                              PRINT_CONTEXT=$<TARGET_FILE:print_context>)
endforeach()

add_subdirectory(runbooks)

if(FEDCAT_SANITIZE)
    fc_add_test(sim_check COMMAND fedcat-sim check --count 15 --quiet)
    return()
endif()

# The simulator runs the node's own code in random federations.
fc_add_test(sim_check COMMAND fedcat-sim check --count 100 --quiet)
fc_add_test(sim_check_on_disk COMMAND fedcat-sim check --first 20000 --count 50 --store lmdb --quiet)
# In this run, a feed's later delta has a lower version.
fc_add_test(sim_check_lower_version COMMAND fedcat-sim check --first 14410635 --count 1 --quiet)
fc_add_test(sim_check_nightly COMMAND fedcat-sim check --first 101 --count 900 --quiet
            LABELS nightly TIMEOUT 3600)
fc_add_test(sim_check_on_disk_nightly LABELS nightly TIMEOUT 3600
            COMMAND fedcat-sim check --first 20050 --count 150 --store lmdb --quiet)
foreach(script scenarios measures realism topologies underlay commands files once_broken studies
        national figures large_changes joins_and_cuts outputs)
    fc_add_test(sim_${script} COMMAND ${here}/sim/${script} $<TARGET_FILE:fedcat-sim> NEEDS fedcat-sim)
endforeach()
fc_add_test(sim_joining COMMAND ${here}/sim/joining $<TARGET_FILE:fedcat-sim> Members SlowLines
            NEEDS fedcat-sim)
fc_add_test(sim_joining_thousands COMMAND ${here}/sim/joining $<TARGET_FILE:fedcat-sim> Thousands
            NEEDS fedcat-sim LABELS all)
# The tests build these modules themselves; the targets give them a compile command for the linter.
add_library(chunks MODULE EXCLUDE_FROM_ALL sim/protocols/chunks.c)
target_include_directories(chunks PRIVATE ${PROJECT_SOURCE_DIR}/sim/protocols)
add_library(rumour MODULE EXCLUDE_FROM_ALL sim/protocols/rumour.c)
target_include_directories(rumour PRIVATE ${PROJECT_SOURCE_DIR}/sim/protocols)
fc_add_test(sim_published NEEDS fedcat-sim ENVIRONMENT CC=${CMAKE_C_COMPILER}
            COMMAND ${here}/sim/published $<TARGET_FILE:fedcat-sim>)
add_executable(without_local_hubs ${PROJECT_SOURCE_DIR}/sim/main.c sim/without_local_hubs.c)
target_link_libraries(without_local_hubs PRIVATE fc_sim)
target_link_options(without_local_hubs PRIVATE
                    -Wl,--wrap=fc_local_hubs_pick,--wrap=fc_local_hubs_deadline_us)
fc_add_test(sim_capture NEEDS fedcat-sim without_local_hubs
            COMMAND ${here}/sim/capture $<TARGET_FILE:fedcat-sim> $<TARGET_FILE:without_local_hubs>)
fc_add_test(sim_modules COMMAND ${here}/sim/modules $<TARGET_FILE:fedcat-sim> NEEDS fedcat-sim)
fc_add_test(sim_study NEEDS fedcat-sim PACKAGES parallel ENVIRONMENT CC=${CMAKE_C_COMPILER}
            COMMAND ${here}/sim/study $<TARGET_FILE:fedcat-sim>)
fc_add_test(sim_examples NEEDS fedcat-sim COMMAND ${here}/sim/examples $<TARGET_FILE:fedcat-sim>
            ${PROJECT_SOURCE_DIR}/node/packaging/fedcat-sim.1)

add_subdirectory(broken)

# Other people's clients, parsers and browsers against a running node.
fc_add_script(api_description clients/api/run LABELS always data)
fc_add_script(api_typed clients/api/typed)
fc_add_script(found found/run)
fc_add_script(rdf_dcat clients/rdf/run LABELS data)
fc_add_script(rdf_rounds clients/rdf/rounds)
fc_add_script(rdf_strict clients/rdf/strict)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS page/web.mjs)
file(READ page/web.mjs web_tests)
string(REGEX MATCH "const parts = {[^}]*}" web_parts "${web_tests}")
string(REGEX REPLACE "const parts = {|: [^\n]*|}" "" web_parts "${web_parts}")
string(REGEX MATCHALL "[a-z_]+" web_parts "${web_parts}")
if(NOT search IN_LIST web_parts)
    message(FATAL_ERROR "page/web.mjs: the list `parts` cannot be read, or lacks `search`")
endif()
foreach(part ${web_parts})
    set(labels "")
    if(part STREQUAL search)
        set(labels always)
    endif()
    fc_add_script(page_node_${part} page/run-web ENVIRONMENT ONLY=${part} LABELS ${labels})
endforeach()
# In one federation, the later parts also meet what the earlier ones have published.
fc_add_script(page_node_in_sequence page/run-web LABELS nightly TIMEOUT 3600)
fc_add_script(page_same_answer page/run-same-answer)
fc_add_script(page_api_reference page/run-api-reference)
file(GLOB account_tests CONFIGURE_DEPENDS page/account_*.mjs)
list(FILTER account_tests EXCLUDE REGEX "_fixture[.]mjs$")
foreach(file ${account_tests})
    string(REGEX REPLACE ".*/account_(.*)[.]mjs$" "\\1" name ${file})
    fc_add_script(page_account_${name} page/run-account ARGUMENTS ${name})
endforeach()
fc_add_script(follow follow/run NEEDS fedcat-manuals
              ARGUMENTS ${PROJECT_BINARY_DIR}/node/packaging/fedcat-verify.tgz)
add_executable(make_sample page/make_sample.c)
target_link_libraries(make_sample PRIVATE fc_test_support)
fc_add_test(page_report NEEDS fedcat-sim make_sample PACKAGES node chromium-headless-shell
            COMMAND ${here}/page/run $<TARGET_FILE:fedcat-sim> $<TARGET_FILE:make_sample>)

# Random operations and faults on real nodes. A seed waits more than it computes.
set(robustness NEEDS fedcat skew ENVIRONMENT SKEW=$<TARGET_FILE:skew>)
fc_add_test(robustness COMMAND ${here}/robustness/run 1-4 --every-operation --jobs 4 --shrink 0
            ${robustness})
fc_add_test(robustness_one_seed COMMAND ${here}/robustness/run 8106 --shrink 0 ${robustness}
            LABELS all always)
foreach(name early_repair repeated_decision replaced_node)
    fc_add_test(robustness_${name} COMMAND ${here}/robustness/regressions ${name} ${robustness}
                LABELS all)
endforeach()
# It plays four seeds per processor. Beside other long tests, its nodes would miss their time limits.
fc_add_test(robustness_more COMMAND ${here}/robustness/run 5-60 ${robustness} LABELS nightly alone
            TIMEOUT 7200)
fc_add_test(robustness_broken COMMAND ${here}/robustness/self_test ${robustness}
            LABELS nightly)

add_subdirectory(release)
add_subdirectory(counterparts)

# The manual: its website, and the commands of each role's first page.
fc_add_test(manual_site COMMAND ${here}/manual/site PACKAGES site)
fc_add_test(manual_site_in_browser COMMAND ${here}/manual/site --browser
            PACKAGES site node chromium-headless-shell)
fc_add_test(manual_commands COMMAND ${here}/manual/commands.py NEEDS fedcat)
fc_add_test(manual_filters COMMAND ${here}/filters/page.py NEEDS fedcat)
fc_add_script(manual_first_pages manual/first_pages NEEDS fedcat-sim)

# The project itself: source rules, lint, the demo, build folders and packages.
fc_add_test(source_check COMMAND ${here}/check-source LABELS first)
fc_add_test(runner COMMAND python3 -B ${here}/runner/test_runner.py)
fc_add_test(runner_budget COMMAND python3 -B ${here}/runner/test_budget.py)
foreach(part format python shell workflows)
    fc_add_test(lint_${part} COMMAND ${here}/check-new --only ${part} LABELS all always first
                PACKAGES lint)
endforeach()
fc_add_test(lint_javascript COMMAND ${here}/check-new --only javascript LABELS all always first
            PACKAGES lint node)
# clang-tidy needs the headers that the build generates.
set(tidy ${here}/check-new --only c)
set(fully_analysed 18072b631) # every file of this commit has passed the path analysis
fc_add_test(lint_c COMMAND ${tidy} --baseline ${fully_analysed} ${PROJECT_BINARY_DIR}
            LABELS all always first NEEDS fedcat PACKAGES lint TIMEOUT 3000)
fc_add_test(lint_c_all_paths COMMAND ${tidy} ${PROJECT_BINARY_DIR}
            LABELS nightly NEEDS fedcat PACKAGES lint TIMEOUT 7200)
fc_add_test(tidy_shortcuts COMMAND python3 -B ${here}/lint/test_tidy.py LABELS all PACKAGES lint)
fc_add_test(demo COMMAND ${PROJECT_SOURCE_DIR}/node/demo --once NEEDS fedcat
            ENVIRONMENT FEDCAT_BUILD=${PROJECT_BINARY_DIR} LABELS all readme)
fc_add_test(build_folder COMMAND ${here}/tools/build_folder LABELS all PACKAGES bench)
fc_add_test(package_built_in COMMAND ${here}/package/built_in ${PROJECT_BINARY_DIR} LABELS all
            NEEDS fedcat fedcat-sim fedcat-manuals)
# Both pack in the build folder. The second also boots machines, and upgrades one from the release.
set(package NEEDS fedcat fedcat-sim fedcat-manuals TIMEOUT 2400 PACKAGES package)
fc_add_test(package COMMAND ${here}/package/run ${PROJECT_BINARY_DIR} LABELS all ${package})
fc_add_test(package_machines COMMAND ${here}/package/run ${PROJECT_BINARY_DIR} ${latest_release}
            LABELS nightly history ${package})
set_tests_properties(package package_machines PROPERTIES RESOURCE_LOCK cpack)
fc_add_test(package_arm64 COMMAND ${here}/package/arm64 LABELS nightly NEEDS fedcat
            PACKAGES package TIMEOUT 14400)
# tests/run adds FEDCAT_BENCH when it runs these.
fc_add_test(bench_peers COMMAND ${here}/bench/peers --offers 200 --rounds 2 --only floor,sqlite
            LABELS all NEEDS fedcat fedcat-pair fedcat-floor fedcat-bench fedcat-published fedcat-answers)
fc_add_test(bench_peers_search LABELS all NEEDS fedcat fedcat-pair PACKAGES postgresql
            COMMAND ${here}/bench/peers --offers 200 --rounds 1 --only fedcat,postgresql)
fc_add_test(bench_peers_machines LABELS all NEEDS fedcat PACKAGES postgresql
            COMMAND ${here}/bench/peers machines --sizes 200 --rounds 1 --only fedcat,postgresql)
fc_add_test(million_entries COMMAND ${here}/bench/large --offers 1000000 LABELS nightly
            NEEDS fedcat TIMEOUT 3600)
fc_add_test(bench_members COMMAND ${here}/bench/members --members 100 LABELS nightly
            NEEDS fedcat add_members ENVIRONMENT FEDCAT_BUILD=${PROJECT_BINARY_DIR})
fc_add_test(debian_13 COMMAND ${here}/tools/fresh_debian trixie
            LABELS nightly PACKAGES package TIMEOUT 7200)
