# Before the packages are closed: what they are made of, the changelog that Debian wants, and one time
# for all files.
foreach(part NODE SIM)
    string(TOLOWER ${part} folder)
    set(staged ${CPACK_TEMPORARY_DIRECTORY}/${folder})
    set(name ${CPACK_DEBIAN_${part}_PACKAGE_NAME})
    set(log ${staged}/usr/share/doc/${name}/changelog.Debian)
    file(WRITE ${log} "${name} (${CPACK_PACKAGE_VERSION}-${CPACK_DEBIAN_PACKAGE_RELEASE}) unstable; "
        "urgency=medium\n\n  * Built from the project's own source.\n\n -- ${CPACK_PACKAGE_CONTACT}  "
        "${CPACK_FEDCAT_DATE}\n")
    execute_process(COMMAND gzip -9n ${log} COMMAND_ERROR_IS_FATAL ANY)
    execute_process(COMMAND ${CMAKE_CURRENT_LIST_DIR}/sbom ${name} ${CPACK_PACKAGE_VERSION}
                            ${staged}/usr/bin/${name} $ENV{SOURCE_DATE_EPOCH}
                            ${CPACK_FEDCAT_${part}_LAZY_LIBRARIES}
                    OUTPUT_FILE ${staged}/usr/share/doc/${name}/sbom.spdx.json
                    COMMAND_ERROR_IS_FATAL ANY)
    execute_process(COMMAND find ${staged} -exec touch --no-dereference --date
                            @$ENV{SOURCE_DATE_EPOCH} {} + COMMAND_ERROR_IS_FATAL ANY)
endforeach()
