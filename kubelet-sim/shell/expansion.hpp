// Replaces the variables, substitutions and quotes of words by their values.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "kubelet-sim/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

class Expander {
 public:
  explicit Expander(Shell& shell) : shell_(shell) {}

  // Each may be called once. The arguments of a command: values without quotes are split at spaces, and patterns such
  // as "*.txt" become the names of files.
  Words fields(const std::vector<ShellWord>& words);
  // One text, neither split nor matched with files.
  std::string text(const ShellWord& word);
  // A pattern, in which quoted signs have backslashes.
  std::string pattern(const ShellWord& word);

 private:
  void add(const ShellWord& word, bool is_argument);
  void add_variable(const WordPart& part);
  void add_parameters(const WordPart& part);
  void add_value(std::string_view value, bool is_quoted);
  std::string changed(const WordPart& part, const std::string& value);
  std::string substring(const std::string& value, const std::string& range);
  void end_field();
  void add_files(const std::string& pattern);
  std::int64_t number_of(const std::string& expression);

  Shell& shell_;
  bool is_splitting_ = false;
  bool is_pattern_ = false;  // backslashes in values without quotes count
  std::string current_;      // as a pattern
  bool has_current_ = false;
  Words done_;
};

}  // namespace kubeloop::kubelet_sim
