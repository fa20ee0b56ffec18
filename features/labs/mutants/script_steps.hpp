// Finds the steps of a shell script with their places in its text, which the shell's own parser does not keep. Also
// looks into what `kubeloop ssh` runs. It accepts any text; what it does not understand becomes a word. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::lab {

// The bytes from `begin` up to `end` of the script.
struct TextSpan {
  std::size_t begin = 0, end = 0;

  bool empty() const { return begin >= end; }
  std::string_view in(std::string_view script) const { return script.substr(begin, end - begin); }
};

struct ScriptWord {
  TextSpan span;
  TextSpan content;  // without the quotes, if they are around all of it
  std::string text;  // of `content`
  char quote = 0;
};

struct ScriptStep;

// One command of a pipeline.
struct ScriptStage {
  std::vector<ScriptWord> words;  // without the redirections
  std::string written_file;       // by a redirection; "" if none is
  TextSpan document;              // the lines of its here-document
  std::size_t document_end = 0;   // after the line that ends that
  // Of `kubeloop ssh`.
  bool is_ssh = false, is_document_script = false;
  std::vector<ScriptStep> remote;
};

// A pipeline. Lists, loops and subshells are taken apart.
struct ScriptStep {
  TextSpan span;  // without here-documents
  std::vector<ScriptStage> stages;
  bool is_control = false;  // the head of a loop, of an `if`, or of a function
};

// `words` are separated by spaces.
bool is_among(std::string_view word, std::string_view words);

std::vector<ScriptStep> find_steps(std::string_view script);

// The program, and the words that are neither flags nor the values of kubectl's global flags.
std::vector<const ScriptWord*> operands_of(const ScriptStage& stage);
// Whether the operands begin with these words: "kubectl rollout status".
bool begins_with(const ScriptStage& stage, std::string_view words);
bool is_assignment(const ScriptStage& stage);
// False if it only looks or waits, so that a solution without it does the same.
bool has_effect(const ScriptStep& step);

}  // namespace kubeloop::lab
