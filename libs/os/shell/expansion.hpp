// Replaces the variables, substitutions and quotes of words by their values. expansion.cpp makes the fields,
// variable_expansion.cpp gives ${...} its value, and file_names.cpp matches wildcards with files.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

class Expander {
 public:
  explicit Expander(Shell& shell) : shell_(shell), signs_(shell.is_bash() ? "*?[\\()|&" : "*?[\\") {}

  // Each may be called once. The arguments of a command: values without quotes are split at spaces, and patterns such
  // as "*.txt" become the names of files.
  Words fields(const std::vector<ShellWord>& words);
  // One text, neither split nor matched with files.
  std::string text(const ShellWord& word);
  // A pattern, in which quoted signs have backslashes.
  std::string pattern(const ShellWord& word);
  std::string regular_expression(const ShellWord& word);
  // The elements of name=(...).
  AssignedList list(const Assignment& assignment);

  // After fields(): the lists of arguments such as a=(1 2), whose field is only "a=".
  std::map<std::size_t, AssignedList> take_lists() { return std::move(lists_); }

 private:
  struct Value {  // of a variable, before it is changed
    VariablePlace place;
    std::optional<std::string> text;
    bool is_list = false, is_star = false;  // $@ or ${a[@]}, and the same with *
    std::size_t count = 0;
    Words items;
  };

  // expansion.cpp
  void add_fields(const ShellWord& word);
  void add(const ShellWord& word, bool is_argument);
  void add_part(const WordPart& part, bool is_argument);
  void add_assignment(const Assignment& assignment);
  void add_value(std::string_view value, bool is_quoted);
  void add_items(const Value& value, bool is_quoted);
  void end_field();
  PatternMatcher matcher() const { return {&shell_.process(), shell_.scope_.options.contains("extglob")}; }

  // variable_expansion.cpp
  void add_variable(const WordPart& part);
  void add_default(const WordPart& part, const Value& value);
  Value look_up(const WordPart& part);
  void follow_indirection(Value& value);
  void fill_list(Value& value, const WordPart& part);
  void keep_item(Value& value, std::string item);
  void slice(Value& value, const std::string& range);
  void change(Value& value, const WordPart& part);
  std::string transformed(const std::string& text, std::string_view letter, const VariablePlace& place);

  // file_names.cpp
  void add_files(const std::string& pattern);
  void add_matches(const std::string& folder, std::string_view pattern, bool is_last, Words& found);

  Shell& shell_;
  std::string_view signs_;  // that get a backslash if they are quoted
  bool is_splitting_ = false;
  bool is_pattern_ = false;  // backslashes in values without quotes count
  std::string current_;      // as a pattern
  bool has_current_ = false;
  Words done_;
  std::map<std::size_t, AssignedList> lists_;
};

}  // namespace kubeloop::kubelet_sim
