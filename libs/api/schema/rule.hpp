// A validation rule for a field or struct, as data, and the function that parses it from a line of the schema tables
// (libs/api/schema/tables/README.md lists the rules). Immutable after parsing; validate.hpp evaluates it.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/names.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {

struct Field;

struct Rule {
  enum class Kind : std::uint8_t {
    kRequired,
    kRequiredAmongSeveral,  // required if the struct is in a list with more than one item
    kExactlyOne,            // a list of one item
    kAnyOf,                 // at least one of the fields `values` of the struct
    kSingle,                // at most one field of the struct is set
    kForbidden,             // must not be set: the error is "Forbidden"
    kInvalid,               // must not be set: the error is "Invalid value"
    kOneOf,                 // one of `values`
    kRange,                 // a number from `low` to `high`
    kNotAbove,              // not greater than the field `values[0]` of the struct
    kFormat,                // every string has the format that `format` checks
    kLabels,                // a map of labels
    kKeys,                  // the keys of a map have the format that `format` checks
    kMaxItems,              // a list or map of at most `high` items
    kMaxBytes,              // a string, or all values of a map together, of at most `high` bytes
    kAlone,                 // if a list has the item `values[0]`, it has no other items
    kUnique,                // no other item of the list has this value
    kImmutable,             // an update must not change the value
    kSetOnce,               // an update must not change the value once it is set
    kWarn,                  // if it is set, the client gets a warning
    kCall,                  // a function checks the value
    kGuard,                 // the same; if it reports an error, the value is not checked further
  };
  enum class When : std::uint8_t { kAlways, kCreate, kUpdate };

  Kind kind = Kind::kRequired;
  When when = When::kAlways;
  std::int64_t low = 0, high = 0;
  Messages (*format)(std::string_view text) = nullptr;
  std::vector<std::string> values;
  std::string text;  // the detail in the error message
  // For kCall and kGuard: the index of the function's name in Schema::rule_functions().
  std::size_t function = 0;

  bool is_last = false;        // evaluated after the rules for the content of the value
  bool is_always = false;      // an absent value is checked like an empty string
  std::string member;          // if set, the rule applies to this member of the value
  bool is_unnumbered = false;  // errors name the list, without the number of the item
  // If set, the rule applies only when the struct is the value of the field with this name, or an item of this list.
  std::string list;

  // If `other` is set, the rule applies only when this other field of the same struct is set or, if other_values is not
  // empty, has one of them. With is_unless it applies only when that is not the case.
  std::string other_name;
  const Field* other = nullptr;
  std::vector<std::string> other_values;
  bool is_unless = false;
  bool is_about_old = false;  // the condition looks at the struct before the update
};

// Parses the text after the `!` of a rule line. Adds the function that it calls to `functions` if it is new there.
Result<Rule> parse_rule(std::string_view line, std::vector<std::string>& functions);

}  // namespace kubeloop::api
