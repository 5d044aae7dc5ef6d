# From FEDCAT_CONTACT: `maintainer` for the packages, and ${made}/contributing.md, which is
# ${security_page} with the contact in place of the paragraph that says there is none.
file(READ ${security_page} page)
if(FEDCAT_CONTACT STREQUAL "")
    # Debian requires an address. RFC 2606 reserves .invalid for those that are plainly not real.
    set(maintainer "No maintainer set <nobody@unset.invalid>")
elseif(FEDCAT_CONTACT MATCHES "^[^<>@;\\\"\n]+ <[^<>@;\\\" \n]+@[^<>@;\\\" \n]+>$")
    set(maintainer "${FEDCAT_CONTACT}")
    string(REGEX MATCH "\\*\\*Contact\\.\\*\\*([^\n]+\n)+" unset "${page}")
    if(NOT unset)
        message(FATAL_ERROR "${security_page} has no paragraph that begins with **Contact.**")
    endif()
    string(REPLACE "${unset}"
           "**Contact.** Report a vulnerability to ${FEDCAT_CONTACT} before you publish it.\n"
           page "${page}")
else()
    message(FATAL_ERROR "FEDCAT_CONTACT is \"${FEDCAT_CONTACT}\": write it as Name <user@host>")
endif()
file(WRITE ${made}/contributing.md "${page}")
