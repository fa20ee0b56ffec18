// Plays declare, typeset, local, export and readonly as bash does.
#include "libs/os/shell/declarations.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/os/shell/expansion.hpp"
#include "libs/os/shell/quoting.hpp"
#include "libs/os/shell/scanning.hpp"

namespace kubeloop::kubelet_sim {

class Declaration {
 public:
  Declaration(Shell& shell, const Words& line)
      : shell_(shell), line_(line), lists_(std::exchange(shell.declared_lists_, {})) {}

  int run() {
    std::size_t first = 1;
    for (; first < line_.size() && line_[first].size() > 1 && (line_[first][0] == '-' || line_[first][0] == '+');
         ++first) {
      const std::string& word = line_[first];
      if (word == "--") continue;
      if (word.find_first_not_of("aAfFgilnprtux", 1) != std::string::npos)
        return complain(word + ": invalid option", 2);
      for (const char letter : word.substr(1)) {
        std::string& letters = word[0] == '-' ? on_ : off_;
        if (!letters.contains(letter)) letters += letter;
      }
    }
    if (line_[0] == "local" && !shell_.locals_) return complain("can only be used in a function");
    if (line_[0] == "readonly") on_ += 'r';
    if (line_[0] == "export") (std::erase(on_, 'n') > 0 ? off_ : on_) += 'x';
    const bool is_for_functions = has('f') || has('F');
    if (first == line_.size()) return is_for_functions ? list_functions() : list_variables();
    int status = 0;
    for (std::size_t i = first; i < line_.size() && shell_.is_live(); ++i) {
      const int own = is_for_functions ? declare_function(line_[i]) : has('p') ? show(line_[i]) : declare(i);
      status = std::max(status, shell_.recovered(own));
    }
    return status;
  }

 private:
  bool has(char letter) const { return on_.contains(letter); }
  int complain(std::string_view text, int code = 1) {
    return shell_.fail(fmt::format("{}{}: {}", shell_.error_prefix(), line_[0], text), code);
  }

  int list_variables() {
    for (const auto& [name, variable] : shell_.scope_.variables) {
      const std::string letters = attribute_letters(variable);
      shell_.scan(20);
      if (std::ranges::all_of(on_, [&](char letter) { return letter == 'p' || letters.contains(letter); })) show(name);
    }
    return 0;
  }

  int show(const std::string& name) {
    const auto found = shell_.scope_.variables.find(name);
    if (found == shell_.scope_.variables.end()) return complain(name + ": not found");
    shell_.use_memory(found->second.bytes());
    shell_.print(declaration_of(name, found->second) + "\n");
    return 0;
  }

  int list_functions() {
    for (const auto& [name, body] : shell_.scope_.functions) {
      const bool is_exported = shell_.scope_.exported_functions.contains(name);
      if (has('x') && !is_exported) continue;
      shell_.print(has('F') ? fmt::format("declare -f{} {}\n", is_exported ? "x" : "", name)
                            : fmt::format("{} () \n{}\n", name, body->source));
    }
    return 0;
  }

  int declare_function(const std::string& name) {
    const auto found = shell_.scope_.functions.find(name);
    if (found == shell_.scope_.functions.end()) return has('x') ? complain(name + ": not a function") : 1;
    if (has('x')) shell_.scope_.exported_functions.insert(name);
    if (off_.contains('x')) shell_.scope_.exported_functions.erase(name);
    shell_.count_added_bytes(name.size());
    if (!has('x') && !has('r') && off_.empty())
      shell_.print(has('F') ? name + "\n" : fmt::format("{} () \n{}\n", name, found->second->source));
    return 0;
  }

  // The variable begins without a value, and the outer one comes back when the function ends.
  void make_local(const std::string& name) {
    Shell::Locals& locals = *shell_.locals_;
    shell_.scan(locals.size());
    if (std::ranges::count(locals, name, &Shell::Locals::value_type::first) > 0) return;
    auto outer = shell_.scope_.variables.extract(name);
    shell_.local_bytes_ += kVariableBytes + name.size() + (outer ? outer.mapped().bytes() : 0);
    shell_.scope_.variables[name] = {.is_unset = true, .is_for_export = outer && outer.mapped().is_exported};
    locals.emplace_back(name, outer ? std::optional(std::move(outer.mapped())) : std::nullopt);
  }

  void change(bool& attribute, char letter) const { attribute = has(letter) || (attribute && !off_.contains(letter)); }

  // `declare -a a='(1 2)'`, as it comes from `declare -p` or a variable.
  std::optional<AssignedList> list_in(const std::string& value) {
    if (!(has('a') || has('A')) || !value.starts_with('(') || !value.ends_with(')')) return std::nullopt;
    shell_.use_memory(kTreeBytes * value.size());
    const ParsedScript script = parse_script("list=" + value, ShellKind::kBash);
    if (script.lines.empty() || script.lines[0]->parts[0]->assignments.empty()) return std::nullopt;
    return Expander(shell_).list(script.lines[0]->parts[0]->assignments[0]);
  }

  int declare(std::size_t argument) {
    const std::string& word = line_[argument];
    const std::size_t after_name = leading_name(word).size();
    const std::size_t equals = word.find('=', word[after_name] == '[' ? word.find(']') : after_name);
    const bool has_value = equals != std::string::npos, is_added = has_value && equals > 0 && word[equals - 1] == '+';
    std::string value = has_value ? word.substr(equals + 1) : "";
    VariableAccess access(shell_);
    auto place = access.place_of(word.substr(0, is_added ? equals - 1 : equals));
    if (!place) return complain("`" + word + "': not a valid identifier");
    const auto given = lists_.find(argument);
    const auto list = given == lists_.end() ? list_in(value) : std::optional(std::move(given->second));
    const bool is_local = shell_.locals_ && !has('g') && line_[0] != "export" && line_[0] != "readonly";
    if (!is_local && !has('n') && !off_.contains('n')) place = access.followed(*place);
    auto& variables = shell_.scope_.variables;
    if (const auto old = variables.find(place->name);
        old != variables.end() && old->second.is_fixed && (has_value || is_local))
      return complain(place->name + ": readonly variable");
    if (is_local) make_local(place->name);
    shell_.count_added_bytes(word.size());
    ShellVariable& variable = variables.try_emplace(place->name, ShellVariable{.is_unset = true}).first->second;
    change(variable.is_reference, 'n');
    change(variable.is_integer, 'i');
    change(variable.is_lower, 'l');
    change(variable.is_upper, 'u');
    if (variable.array && has(variable.array->is_associative ? 'a' : 'A'))
      return complain(place->name + ": cannot convert between indexed and associative arrays");
    if ((has('a') || has('A')) && !variable.array) VariableAccess::own_array(variable, has('A'));
    if (list) {
      access.set_list(place->name, *list, is_added);
    } else if (has_value && has('n')) {
      variable.value = std::move(value);
      variable.is_unset = false;
    } else if (has_value) {
      access.set(*place, std::move(value), is_added);
    }
    variable.is_fixed |= has('r');
    if (off_.contains('x')) variable.is_exported = variable.is_for_export = false;
    if (has('x')) (variable.is_unset || variable.array ? variable.is_for_export : variable.is_exported) = true;
    return 0;
  }

  Shell& shell_;
  const Words& line_;
  std::map<std::size_t, AssignedList> lists_;
  std::string on_, off_;  // the letters after - and +
};

int play_declaration(Shell& shell, const Words& line) {
  return Declaration(shell, line).run();
}

std::string attribute_letters(const ShellVariable& variable) {
  return concatenated({!variable.array                  ? ""
                       : variable.array->is_associative ? "A"
                                                        : "a",
                       variable.is_integer ? "i" : "", variable.is_reference ? "n" : "", variable.is_fixed ? "r" : "",
                       variable.is_exported || variable.is_for_export ? "x" : "", variable.is_lower ? "l" : "",
                       variable.is_upper ? "u" : ""});
}

std::string declaration_of(const std::string& name, const ShellVariable& variable) {
  const std::string letters = attribute_letters(variable);
  std::string head = fmt::format("declare -{} {}", letters.empty() ? "-" : letters, name);
  if (variable.is_unset) return head;
  if (!variable.array) return head + "=" + in_double_quotes(variable.value);
  std::string elements;
  for (const auto& [key, value] : variable.array->elements) {
    const std::string text = variable.array->key_text(key);
    elements += fmt::format("[{}]={} ", with_backslashes(text) == text ? text : in_double_quotes(text),
                            in_double_quotes(value));
  }
  if (!elements.empty() && !variable.array->is_associative) elements.pop_back();
  return head + "=(" + elements + ")";
}

}  // namespace kubeloop::kubelet_sim
