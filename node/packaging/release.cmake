# The packages' version: RELEASE-20261223.2303, from the time of the commit, or of now where there is
# none or something was changed since. So whatever is built later is newer to apt, and the same source
# gives the same bytes.
set(git git -C ${CPACK_FEDCAT_SOURCE_DIR})
execute_process(COMMAND ${git} status --porcelain --untracked-files=no OUTPUT_VARIABLE changed
                RESULT_VARIABLE no_git ERROR_QUIET)
if(DEFINED ENV{SOURCE_DATE_EPOCH})
    set(built $ENV{SOURCE_DATE_EPOCH})
elseif(no_git OR changed)
    string(TIMESTAMP built "%s" UTC)
else()
    execute_process(COMMAND ${git} log -1 --format=%ct OUTPUT_VARIABLE built
                    OUTPUT_STRIP_TRAILING_WHITESPACE)
endif()
set(ENV{SOURCE_DATE_EPOCH} ${built}) # which TIMESTAMP and the archives go by
string(TIMESTAMP CPACK_DEBIAN_PACKAGE_RELEASE "%Y%m%d.%H%M" UTC)
string(TIMESTAMP CPACK_FEDCAT_DATE "%a, %d %b %Y %H:%M:%S +0000" UTC)

# dpkg-shlibdeps sees only the libraries that a program is linked with. The others must be at least
# the upstream version that it was built with.
execute_process(COMMAND ${CMAKE_CURRENT_LIST_DIR}/library-packages ", \${Package} (>= \${Version})"
                        ${CPACK_FEDCAT_NODE_LAZY_LIBRARIES}
                OUTPUT_VARIABLE lazy_packages COMMAND_ERROR_IS_FATAL ANY)
string(REGEX REPLACE "-[^- ]*\\)" ")" lazy_packages "${lazy_packages}")
# The node runs jq to read price lists.
string(APPEND CPACK_DEBIAN_NODE_PACKAGE_DEPENDS "${lazy_packages}, jq (>= 1.6)")
