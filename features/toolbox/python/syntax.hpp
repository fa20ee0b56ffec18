// The tokens and the syntax tree of a Python program.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim::python {

inline constexpr std::size_t kMaxCodeBytes = 64 << 10;
inline constexpr int kMaxNesting = 100;  // of the tree

// Thrown where a program leaves the part of Python that is simulated.
struct Obstacle {
  std::string reason;  // "it imports flask"
};
[[noreturn]] void refuse_syntax(int line);

// Whether `word` is one of the words of `list`, which spaces separate.
bool is_among(std::string_view word, std::string_view list);

struct Token {
  enum class Kind { kWord, kNumber, kText, kBytes, kTemplate, kLineEnd, kIndent, kDedent, kEnd };
  Kind kind = Kind::kEnd;  // kWord: a name, a keyword or a sign
  std::string text;
  int line = 1;
};
std::vector<Token> tokens_of(std::string_view code, int first_line);

// Literal text and the field that follows it in an f-string or a format: "text{source!r:layout}".
struct Field {
  std::string before, source, conversion, layout;
  bool is_present = false;
};
std::vector<Field> fields_of(std::string_view text);

// The comments name the text and the parts.
enum class Form {
  kNothing,     // pass, and a part that is left out
  kConstant,    // None, True or False
  kNumber,      // as written
  kText,        // its content
  kBytes,       // its content
  kTemplate,    // pieces
  kField,       // conversion: value, layout
  kName,        // name
  kAttribute,   // name: owner
  kIndex,       // owner, index
  kSlice,       // owner, from, to, step
  kCall,        // function, arguments
  kNamed,       // name: value; an argument or a parameter
  kSpread,      // value; an argument with a star
  kUnary,       // sign: value
  kBinary,      // sign: left, right
  kLogic,       // "and" or "or": left, right
  kComparison,  // first, then a kNamed for each sign
  kChoice,      // condition, if true, if false
  kList,        // items
  kTuple,       // items
  kDict,        // key, value, key, value, ...
  kGenerator,   // "list" or "dict" if it is one at once: item, then kFor (target, source) and conditions
  kFunction,    // name: body, then a kNamed for each parameter
  kBlock,       // statements
  kAssign,      // targets, value
  kUpdate,      // sign: target, value
  kIf,          // condition, block, condition, block, ...
  kWhile,       // condition, block, else
  kFor,         // target, source, block, else
  kTry,         // block, else, finally, handlers
  kHandler,     // target, type, block
  kWith,        // target, value, block
  kImport,      // what the target becomes, such as "os.path": target
  kGlobal,      // name
  kDelete,      // target
  kReturn,      // value
  kRaise,       // value
  kAssert,      // condition, message
  kBreak,
  kContinue,
};

struct Node {
  Form form = Form::kNothing;
  std::string text;
  std::vector<Node> parts;
  int line = 0, height = 0;

  bool is_given() const { return form != Form::kNothing; }
};

bool is_module(std::string_view name);  // that is simulated (library.cpp)
// Both throw an Obstacle.
Node parse_program(std::string_view code);
void check_subset(const Node& program);

}  // namespace kubeloop::kubelet_sim::python
