// The filters of jq: jq_parser.cpp reads them, jq_filter.cpp runs them, and jq_functions.cpp holds their functions.
#pragma once
#include <expected>
#include <functional>

#include "libs/os/commands/jq_value.hpp"

namespace kubeloop::kubelet_sim::jq {

inline constexpr std::size_t kMaxFilterBytes = 32 << 10;
inline constexpr int kMaxFilterNesting = 200, kMaxRunDepth = 1000;

struct Filter {
  // The comments name the text and the parts.
  enum class Form {
    kSame,       // .
    kString,     // its content
    kNumber,     // as written
    kVariable,   // "$name"
    kCall,       // "map/1": arguments
    kIndex,      // owner, key
    kEach,       // owner
    kPipe,       // first, second
    kComma,      // first, second
    kOtherwise,  // first, second
    kBinary,     // sign: left, right
    kIf,         // condition, then, else
    kTry,        // body, handler
    kArray,      // items
    kBind,       // "$name": source, body
    kReduce,     // "$name": source, start, step
  };
  Form form = Form::kSame;
  std::string text;
  std::vector<Filter> parts;
  int height = 0;
};
// `names` are the variables and parameters that it may use. The error names what is not known.
std::expected<Filter, std::string> parse_filter(std::string_view text, Words names);

// A value with the keys that lead to it from where path() began, if they are known.
struct Step {
  const Step* before = nullptr;
  Value key;
};
struct Item {
  Value value;
  const Step* step = nullptr;
};
using Emit = std::function<bool(const Item&)>;  // returns whether to go on

// A variable, or a parameter that stands for a filter of the caller.
struct Binding {
  const Binding* outer = nullptr;
  std::string_view name;
  Value value;
  const Filter* filter = nullptr;
  const Binding* scope = nullptr;
};

// These return false as soon as `emit` does.
class Runner : public Values {
 public:
  using Values::Values;
  bool run(const Filter& filter, const Item& input, const Binding* scope, const Emit& emit);

 private:
  bool run_form(const Filter& filter, const Item& input, const Binding* scope, const Emit& emit);
  bool run_each(const Item& owner, const Emit& emit);
  bool run_try(const Filter& filter, const Item& input, const Binding* scope, const Emit& emit);
  bool run_otherwise(const Filter& filter, const Item& input, const Binding* scope, const Emit& emit);
  Value reduced(const Filter& filter, const Item& input, const Binding* scope, Value state);
  // jq_functions.cpp
  bool run_call(const Filter& call, const Item& input, const Binding* scope, const Emit& emit);
  bool run_generator(const Filter& call, const Item& input, const Binding* scope, const Emit& emit);

  int depth_ = 0;
};

bool is_function(std::string_view name);  // "map/1"

}  // namespace kubeloop::kubelet_sim::jq
