// The tree of a shell script. parse_script() makes it from the text once, and a Shell plays it as often as needed.
#pragma once
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kubeloop::kubelet_sim {

// The shells differ in what they understand and in the words of their errors.
enum class ShellKind { kDash, kBusybox, kBash };

struct ShellNode;
using ShellTree = std::shared_ptr<const ShellNode>;

struct WordPart;
using ShellWord = std::vector<WordPart>;

struct Assignment;

// A piece of a word: "a$X'b'" has three.
struct WordPart {
  // kInput and kOutput: <(command) and >(command). kAssignment: an argument of `local`, `export` and the like.
  enum class Kind { kText, kVariable, kCommand, kArithmetic, kInput, kOutput, kAssignment };
  Kind kind = Kind::kText;
  bool is_quoted = false;
  bool is_indirect = false;  // ${!X}
  std::string text;          // the text itself, or the name of the variable
  // What ${X:-word} does with the value: ":-". "length" for ${#X}, "names" for ${!X@}, "bad" if no shell knows it.
  std::string change;
  ShellWord argument;     // the word in ${X:-word}, or the expression in $((1 + 2))
  ShellWord replacement;  // in ${X/argument/replacement}
  ShellWord subscript;    // in ${X[subscript]}
  ShellTree command;      // in $(command)
  std::shared_ptr<const Assignment> assignment;
};

// name=value, name[subscript]+=value, or name=(elements).
struct Assignment {
  std::string name;  // empty for an element
  ShellWord subscript, value;
  bool is_added = false, is_list = false;
  std::vector<Assignment> elements;
};

struct Redirect {
  int from = -1;                      // the file descriptor; -1: the usual one of the arrow
  std::string variable;               // of {name}>file: it gets the number of a free descriptor
  std::string arrow;                  // < > >> >| <> <& >& &> &>> << <<<
  std::shared_ptr<ShellWord> target;  // the file, the other descriptor, or the text itself
};

struct ShellNode {
  enum class Kind {
    kSimple,    // [assignments] words
    kPipe,      // parts, with the output of each as the input of the next
    kNot,       // ! parts[0]
    kAndOr,     // parts; joints[i] stands before parts[i]: "&&" or "||"
    kList,      // parts; joints[i] stands after parts[i]: ";" or "&"
    kGroup,     // { parts[0]; }
    kSubshell,  // ( parts[0] )
    kIf,        // condition, list, condition, list, ... and perhaps the list after `else`
    kLoop,      // while parts[0]; do parts[1]; done
    kFor,       // for name in words; do parts[0]; done
    kCase,      // case words[0] in patterns[i]) parts[i] joints[i] esac
    kFunction,  // name() parts[0]
    // Only bash has these.
    kArithmetic,  // ((words[0]))
    kCounting,    // for ((words[0]; words[1]; words[2])); do parts[0]; done
    kTest,        // [[ ]]: `name` is the operator; "&&", "||" and "!" have parts, the others words
    kTimed        // time parts[0]
  };
  Kind kind = Kind::kSimple;
  int line = 1;
  std::string name;
  std::string source;          // for bash: the text of a simple command or a function's body; of a loop: its place
  bool is_until = false;       // a loop that runs until its condition holds
  bool is_over_words = false;  // `for` has an `in`; else it takes the parameters
  std::vector<ShellWord> words;
  std::vector<Assignment> assignments;
  std::vector<Redirect> redirects;
  std::vector<ShellTree> parts;
  std::vector<std::string> joints;
  std::vector<std::vector<ShellWord>> patterns;
};

struct ParsedScript {
  std::vector<ShellTree> lines;  // a shell runs each line before it reads the next
  std::string unexpected;        // the token at which reading stopped, in the words of dash; empty: all is well
  std::string expected;          // what should have stood there, if that is known
  int error_line = 1;
  bool is_unfinished = false;  // more text could make it valid
  bool is_too_deep = false;    // blocks in blocks, beyond kMaxNesting
};

ParsedScript parse_script(std::string_view text, ShellKind kind, int first_line = 1);
// The whole text as one word of bash, with its quotes and variables.
ShellWord parse_word(std::string_view text);

inline constexpr int kMaxNesting = 200;
inline constexpr std::size_t kMaxSeparators = 256;  // in $IFS
inline constexpr std::size_t kTreeBytes = 100;      // the memory of a parsed script, for each byte of its text

bool is_name_character(char c);  // of a variable

}  // namespace kubeloop::kubelet_sim
