// What the file of a counting method has for everybody else: the maker of its rule, which throws a rule_problem when a
// parameter is wrong. methods.inc has the list.
#pragma once

#include <sawt/counting.hpp>

namespace sawt {

#define SAWT_METHOD(name, ...) std::shared_ptr<const counting_rule> make_##name(const rule_spec& spec);
#include "methods.inc"
#undef SAWT_METHOD

}  // namespace sawt
