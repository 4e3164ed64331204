#pragma once
// Wraps ICU because its headers can't be imported into Swift: Foundation bundles another version of the same types.
#include "ICUBidi.h"
#include "ICUBreaks.h"
#include "ICUDecoder.h"
#include "ICUEncodings.h"
#include "ICULanguages.h"
#include "ICUScripts.h"
