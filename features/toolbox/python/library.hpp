// What a Python program finds without defining it: builtins.cpp, methods.cpp and modules.cpp hold the functions, and
// library.cpp finds and calls them.
#pragma once
#include <span>

#include "features/toolbox/python/machine.hpp"

namespace kubeloop::kubelet_sim::python {

struct Call {
  Machine& machine;
  Value self;                 // of a method
  std::vector<Value> values;  // for each named parameter; None if it is left out
  std::span<const Value> rest;
  Keywords keywords;      // those that name no parameter
  std::size_t given = 0;  // how many arguments have no name

  const Value& operator[](std::size_t i) const { return values[i]; }
  const std::string& text(std::size_t i) const { return machine.text(values[i]); }
  Whole whole(std::size_t i) const { return machine.whole(values[i]); }
  double real(std::size_t i) const { return machine.real(values[i]); }
  std::string text_or(std::size_t i, const char* usual) const { return values[i].is_none() ? usual : text(i); }
  Whole whole_or(std::size_t i, Whole usual) const { return values[i].is_none() ? usual : whole(i); }
};

struct Native {
  std::string_view name;  // "len", "os.getenv", "str.split"
  // "key default?". After "*", which takes all further arguments, parameters are given by name; "**" takes any name.
  // "=" marks a value such as sys.argv, which is computed when it is named.
  std::string_view parameters;
  Value (*run)(Call&);
};
std::span<const Native> builtin_functions();
std::span<const Native> method_functions();
std::span<const Native> module_functions();

bool is_in_library(std::string_view name);
bool is_attribute(std::string_view name);  // of any type
std::optional<Value> library_value(Machine& machine, const std::string& name);
Value attribute_of(Machine& machine, const Value& owner, const std::string& name);
Value call_native(Machine& machine, const Value& function, const std::vector<Value>& arguments,
                  const Keywords& keywords);

bool is_error_class(std::string_view name);
bool is_instance(Machine& machine, const Value& value, const Value& classes);

// builtins.cpp
std::optional<Value> parse_literal(std::string_view text);  // of a number
Whole truncated(Machine& machine, double number);
Value sorted_list(Machine& machine, const Value& source, const Value& key, bool is_reversed);
void update_dict(Call& call, const Value& dict, const Value& source);
// modules.cpp
Value standard_file(Machine& machine, std::size_t descriptor);
std::string read_file(Machine& machine, const Value& file, bool is_one_line);
void write_file(Machine& machine, const Value& file, std::string_view text);

// collections.cpp: UTF-8
Whole count_characters(std::string_view text);
std::size_t character_end(std::string_view text, std::size_t at);

}  // namespace kubeloop::kubelet_sim::python
