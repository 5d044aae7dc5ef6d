/* The fields of facts and the kinds of offers have moved to the header below. */
#ifndef FC_STORE_DOCUMENT_RULES_H
#define FC_STORE_DOCUMENT_RULES_H

#include "store/description/document.h"

#endif
