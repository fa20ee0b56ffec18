// Runs awk programs: the rules for each line, and the usual functions.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <unordered_map>

#include "libs/base/text.hpp"
#include "libs/os/commands/awk_syntax.hpp"
#include "libs/os/commands/awk_value.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class AwkRun {
 public:
  AwkRun(Shell& shell, const AwkProgram& program)
      : shell_(shell), program_(program), is_in_range_(program.rules.size()) {
    variables_["FS"] = AwkValue(" ");
    variables_["OFS"] = AwkValue(" ");
    variables_["ORS"] = AwkValue("\n");
    variables_["SUBSEP"] = AwkValue("\x1c");
    variables_["NR"] = AwkValue(0.0);
    variables_["NF"] = AwkValue(0.0);
    for (const auto& [name, one] : shell.scope().variables) {
      if (one.is_exported) arrays_["ENVIRON"][name] = AwkValue::from_input(one.value);
    }
  }

  void set(const std::string& name, std::string value) {
    variables_[name] = AwkValue::from_input(with_escapes(value, true).text);
    refuse_idle_variable(name, variables_[name]);
  }

  // "awk PROGRAM OFS=, FILE" sets a variable for the files that follow.
  bool is_assignment(const std::string& operand) { return operand.contains('=') && !shell_.has_file(operand); }

  int run(const Words& line, const Words& files) {
    run_rules(AwkRule::When::kBegin);
    bool reads = std::ranges::any_of(program_.rules, [](const auto& one) { return one.when != AwkRule::When::kBegin; });
    int status = 0;
    for (const auto& file : files) {
      if (is_assignment(file)) {
        set(file.substr(0, file.find('=')), file.substr(file.find('=') + 1));
        continue;
      }
      variables_["FILENAME"] = AwkValue(file);
      if (reads) status |= for_each_input(shell_, line, {file}, [&](Stream& stream) { read(stream); });
    }
    if (jump_ == Jump::kExit) jump_ = Jump::kNone;
    if (shell_.is_live()) run_rules(AwkRule::When::kEnd);
    return status != 0 ? 2 : exit_code_;
  }

 private:
  enum class Jump { kNone, kNext, kBreak, kContinue, kExit };
  using Kind = AwkNode::Kind;
  static constexpr std::size_t kValueBytes = 120;  // beside its name and text

  void read(Stream& stream) {
    for (double number = 1; jump_ != Jump::kExit; ++number) {
      auto text = shell_.read_line(stream);
      if (!text) return;
      if (text->ends_with('\n')) text->pop_back();
      variables_["NR"] = AwkValue(variables_["NR"].as_number() + 1);
      variables_["FNR"] = AwkValue(number);
      set_line(std::move(*text));
      run_rules(AwkRule::When::kAlways);
    }
  }

  // Pays for a new value. It counts as memory until count_memory() finds that it is gone.
  void pay(std::size_t bytes) {
    added_bytes_ += kValueBytes + bytes;
    shell_.scan(20 + bytes / 10);
    shell_.set_memory(kept_bytes_ + added_bytes_);
  }

  void count_memory() {
    if (added_bytes_ < kept_bytes_ / 2 + kPipeBytes) return;
    kept_bytes_ = added_bytes_ = 0;
    auto count = [&](const auto& values) {
      for (const auto& [name, one] : values) kept_bytes_ += kValueBytes + name.size() + one.text.capacity();
    };
    count(variables_);
    for (const auto& array : arrays_) count(array.second);
  }

  void refuse_idle_variable(const std::string& name, const AwkValue& given) {
    const bool is_idle = name == "RS" || name == "OFMT" || name == "CONVFMT" || name == "SUBSEP";
    if (is_idle && given.as_text() != "\n") refuse("setting " + name);
  }
  [[noreturn]] void refuse(const std::string& name) {
    shell_.process().exit(shell_.fail("kubeloop: awk: " + name + " is not simulated", 2));
  }

  void run_rules(AwkRule::When when) {
    for (std::size_t i = 0; i < program_.rules.size() && jump_ == Jump::kNone; ++i) {
      count_memory();
      const auto& rule = program_.rules[i];
      bool is_for_lines = rule.when != AwkRule::When::kBegin && rule.when != AwkRule::When::kEnd;
      if (is_for_lines ? when != AwkRule::When::kAlways : when != rule.when) continue;
      if (rule.when == AwkRule::When::kCondition && !value(*rule.from).is_true()) continue;
      if (rule.when == AwkRule::When::kRange) {
        if (!is_in_range_[i] && !value(*rule.from).is_true()) continue;
        is_in_range_[i] = !value(*rule.to).is_true();
      }
      if (rule.action) {
        run(*rule.action);
      } else {
        shell_.print(fields_[0] + "\n");
      }
    }
    if (jump_ == Jump::kNext) jump_ = Jump::kNone;
  }

  void set_line(std::string text) {
    fields_ = {std::move(text)};
    for (auto& part : parts_of(fields_[0], variables_["FS"].as_text())) fields_.push_back(std::move(part));
    variables_["NF"] = AwkValue(static_cast<double>(fields_.size() - 1));
  }

  Words parts_of(const std::string& text, const std::string& separator) {
    Words parts;
    auto add = [&](std::size_t from, std::size_t to) { pay(parts.emplace_back(text.substr(from, to - from)).size()); };
    if (separator == " ") {
      for (std::size_t at = 0; at < text.size();) {
        while (at < text.size() && is_space(text[at])) ++at;
        std::size_t end = at;
        while (end < text.size() && !is_space(text[end])) ++end;
        if (end > at) add(at, end);
        at = end;
      }
    } else if (text.empty()) {
      return parts;
    } else if (separator.size() == 1) {
      for (std::size_t at = 0; at <= text.size(); at += parts.back().size() + 1) add(at, text.find(separator[0], at));
    } else {
      auto expression = RegularExpression::parse(separator, true, false, &shell_.process());
      std::size_t at = 0;
      for (std::size_t from = 0; expression && from < text.size();) {
        auto found = expression->find(text, from);
        if (found.empty()) break;
        from = std::max(found[0].to, found[0].from + 1);
        if (found[0].to > found[0].from) add(std::exchange(at, found[0].to), found[0].from);
      }
      parts.push_back(text.substr(at));
    }
    return parts;
  }

  void run(const AwkNode& node) {
    if (jump_ != Jump::kNone) return;
    count_memory();
    pay(0);
    switch (node.kind) {
      case Kind::kBlock:
        for (const auto& part : node.parts) run(*part);
        break;
      case Kind::kPrint:
        print(node);
        break;
      case Kind::kIf:
        if (value(*node.parts[0]).is_true()) {
          run(*node.parts[1]);
        } else if (node.parts.size() > 2) {
          run(*node.parts[2]);
        }
        break;
      case Kind::kWhile:
      case Kind::kDo:
        for (bool is_first = node.kind == Kind::kDo; is_first || value(*node.parts[0]).is_true(); is_first = false) {
          run(*node.parts[1]);
          if (leaves_loop()) break;
          if (node.parts.size() > 2) run(*node.parts[2]);
        }
        break;
      case Kind::kForIn: {
        Words keys;
        for (const auto& [key, one] : arrays_[node.parts[0]->text]) shell_.scan(keys.emplace_back(key).size());
        std::ranges::stable_sort(keys, {}, [&](const std::string& key) { return shell_.scan(5), whole_number(key); });
        for (const auto& key : keys) {
          variables_[node.text] = AwkValue::from_input(key);
          run(*node.parts[1]);
          if (leaves_loop()) break;
        }
        break;
      }
      case Kind::kDelete:
        if (node.parts[0]->kind == Kind::kElement) {
          arrays_[node.text].erase(value(*node.parts[0]->parts[0]).as_text());
        } else {
          arrays_[node.text].clear();
        }
        break;
      case Kind::kJump:
        if (!node.parts.empty()) exit_code_ = static_cast<int>(whole_number(value(*node.parts[0]).as_text()) & 0xff);
        jump_ = node.text == "next"    ? Jump::kNext
                : node.text == "exit"  ? Jump::kExit
                : node.text == "break" ? Jump::kBreak
                                       : Jump::kContinue;
        break;
      default:
        value(node);
    }
  }

  bool leaves_loop() {
    if (jump_ == Jump::kContinue) jump_ = Jump::kNone;
    if (jump_ == Jump::kNone) return false;
    if (jump_ == Jump::kBreak) jump_ = Jump::kNone;
    return true;
  }

  std::string formatted(const AwkNode& node) {
    std::vector<AwkValue> values;
    for (const auto& part : node.parts) values.push_back(value(*part));
    return format_awk_values(values);
  }

  std::string output_separator() { return value(AwkNode{Kind::kVariable, "OFS"}).as_text(); }

  void print(const AwkNode& node) {
    std::string text;
    if (node.text == "printf") {
      text = formatted(node);
    } else {
      if (node.parts.empty()) text = fields_[0];
      for (std::size_t i = 0; i < node.parts.size(); ++i) {
        text += (i > 0 ? output_separator() : "") + value(*node.parts[i]).as_text();
      }
      text += variables_["ORS"].as_text();
    }
    if (!node.target) return shell_.print(text);
    std::string file = value(*node.target).as_text();
    if (file == "/dev/stderr") return shell_.write(2, text);
    const bool truncates = !node.appends && written_.insert(shell_.absolute(file)).second;
    if (!(truncates ? shell_.write_file(file, text) : shell_.append_file(file, text))) shell_.process().exit(2);
  }

  AwkValue value(const AwkNode& node) {
    AwkValue result = evaluate(node);
    pay(result.text.size());
    return result;
  }

  AwkValue evaluate(const AwkNode& node) {
    switch (node.kind) {
      case Kind::kNumber:
        return AwkValue(node.number);
      case Kind::kText:
        return AwkValue(node.text);
      case Kind::kExpression:
        return AwkValue(node.expression->matches(fields_[0]) ? 1.0 : 0.0);
      case Kind::kVariable:
        if (node.text == "getline" || node.text == "function") refuse(node.text);
        return variables_[node.text];
      case Kind::kElement:
        return arrays_[node.text][value(*node.parts[0]).as_text()];
      case Kind::kField: {
        double position = value(*node.parts[0]).as_number();
        bool is_there = position >= 0 && position < static_cast<double>(fields_.size());
        return AwkValue::from_input(is_there ? fields_[static_cast<std::size_t>(position)] : "");
      }
      case Kind::kUnary: {
        AwkValue inner = value(*node.parts[0]);
        if (node.text == "!") return AwkValue(inner.is_true() ? 0.0 : 1.0);
        return AwkValue(node.text == "-" ? -inner.as_number() : inner.as_number());
      }
      case Kind::kBinary:
        return combined(node);
      case Kind::kChoice:
        return value(*node.parts[value(*node.parts[0]).is_true() ? 1 : 2]);
      case Kind::kAssign: {
        AwkValue right = value(*node.parts[1]);
        if (node.text != "=")
          right = AwkValue(calculated(value(*node.parts[0]).as_number(), node.text[0], right.as_number()));
        assign(*node.parts[0], right);
        return right;
      }
      case Kind::kStep: {
        double old = value(*node.parts[0]).as_number(), changed = node.text.contains('+') ? old + 1 : old - 1;
        assign(*node.parts[0], AwkValue(changed));
        return AwkValue(node.text.starts_with('x') ? old : changed);
      }
      case Kind::kIn:
        return AwkValue(arrays_[node.text].contains(value(*node.parts[0]).as_text()) ? 1.0 : 0.0);
      case Kind::kCall:
        return called(node);
      default:
        return node.parts.empty() ? AwkValue() : value(*node.parts[0]);  // (expression)
    }
  }

  static double calculated(double a, char sign, double b) {
    if (sign == '+') return a + b;
    if (sign == '-') return a - b;
    if (sign == '*') return a * b;
    if (sign == '/') return a / b;
    return sign == '%' ? std::fmod(a, b) : std::pow(a, b);
  }

  AwkValue combined(const AwkNode& node) {
    AwkValue left = value(*node.parts[0]);
    const std::string& sign = node.text;
    if (sign == "&&") return AwkValue(left.is_true() && value(*node.parts[1]).is_true() ? 1.0 : 0.0);
    if (sign == "||") return AwkValue(left.is_true() || value(*node.parts[1]).is_true() ? 1.0 : 0.0);
    if (sign == "~" || sign == "!~") {
      return AwkValue(matches(*node.parts[1], left.as_text()) == (sign == "~") ? 1.0 : 0.0);
    }
    AwkValue right = value(*node.parts[1]);
    if (sign == " ") return AwkValue(left.as_text() + right.as_text());
    if (!std::string_view("<=>!").contains(sign[0])) {
      return AwkValue(calculated(left.as_number(), sign[0], right.as_number()));
    }
    bool is_unset_left = !left.is_number && !left.is_input && left.text.empty();
    bool is_unset_right = !right.is_number && !right.is_input && right.text.empty();
    bool are_numbers = (left.looks_like_number() || is_unset_left) && (right.looks_like_number() || is_unset_right) &&
                       (left.looks_like_number() || right.looks_like_number());
    double difference = are_numbers ? left.as_number() - right.as_number() : left.as_text().compare(right.as_text());
    bool is_true = sign == "<"    ? difference < 0
                   : sign == "<=" ? difference <= 0
                   : sign == ">"  ? difference > 0
                   : sign == ">=" ? difference >= 0
                   : sign == "==" ? difference == 0
                                  : difference != 0;
    return AwkValue(is_true ? 1.0 : 0.0);
  }

  std::optional<RegularExpression> expression_of(const AwkNode& node) {
    if (node.kind == Kind::kExpression) return node.expression;
    auto expression = RegularExpression::parse(value(node).as_text(), true, false, &shell_.process());
    if (!expression) shell_.process().exit(shell_.fail("awk: regular expression compile failed", 2));
    return expression;
  }

  bool matches(const AwkNode& node, const std::string& text) {
    auto expression = expression_of(node);
    return expression && expression->matches(text);
  }

  void assign(const AwkNode& target, const AwkValue& value_now) {
    if (target.kind == Kind::kVariable) {
      refuse_idle_variable(target.text, value_now);
      variables_[target.text] = value_now;
    } else if (target.kind == Kind::kElement) {
      arrays_[target.text][value(*target.parts[0]).as_text()] = value_now;
    } else if (target.kind == Kind::kField) {
      constexpr double kMostFields = 10'000;
      double position = value(*target.parts[0]).as_number();
      if (!(position >= 0 && position <= kMostFields)) refuse(fmt::format("field {}", position));
      auto index = static_cast<std::size_t>(position);
      if (index == 0) return set_line(value_now.as_text());
      if (index >= fields_.size()) fields_.resize(index + 1);
      fields_[index] = value_now.as_text();
      variables_["NF"] = AwkValue(static_cast<double>(fields_.size() - 1));
      fields_[0].clear();
      for (std::size_t i = 1; i < fields_.size(); ++i) fields_[0] += (i > 1 ? output_separator() : "") + fields_[i];
    }
  }

  AwkValue called(const AwkNode& node) {
    const std::string& name = node.text;
    auto text = [&](std::size_t i) { return i < node.parts.size() ? value(*node.parts[i]).as_text() : ""; };
    auto number = [&](std::size_t i) { return i < node.parts.size() ? value(*node.parts[i]).as_number() : 0; };
    if (name == "length") {
      bool is_array =
          !node.parts.empty() && node.parts[0]->kind == Kind::kVariable && arrays_.contains(node.parts[0]->text);
      if (is_array) return AwkValue(static_cast<double>(arrays_[node.parts[0]->text].size()));
      return AwkValue(static_cast<double>(node.parts.empty() ? fields_[0].size() : text(0).size()));
    }
    if (name == "substr") {
      std::string whole = text(0);
      double from = std::round(number(1)), end = node.parts.size() > 2 ? from + std::round(number(2)) : 1e9;
      from = std::max(from, 1.0);
      end = std::min(end, static_cast<double>(whole.size()) + 1);
      return AwkValue(
          end > from ? whole.substr(static_cast<std::size_t>(from) - 1, static_cast<std::size_t>(end - from)) : "");
    }
    if (name == "index") return AwkValue(static_cast<double>(text(0).find(text(1)) + 1));
    if (name == "toupper" || name == "tolower") {
      std::string result = text(0);
      std::ranges::transform(result, result.begin(), [&](char c) {
        auto sign = static_cast<unsigned char>(c);
        return static_cast<char>(name == "toupper" ? std::toupper(sign) : std::tolower(sign));
      });
      return AwkValue(std::move(result));
    }
    if (name == "sprintf") return AwkValue(formatted(node));
    if (name == "split" && node.parts.size() > 1) {
      auto& array = arrays_[node.parts[1]->text];
      std::string separator = node.parts.size() < 3                      ? variables_["FS"].as_text()
                              : node.parts[2]->kind == Kind::kExpression ? node.parts[2]->text
                                                                         : text(2);
      Words parts = parts_of(text(0), separator);
      array.clear();
      for (std::size_t i = 0; i < parts.size(); ++i) array[std::to_string(i + 1)] = AwkValue::from_input(parts[i]);
      return AwkValue(static_cast<double>(parts.size()));
    }
    if ((name == "sub" || name == "gsub") && node.parts.size() > 1) return AwkValue(replaced(node, name == "gsub"));
    if (name == "match" && node.parts.size() > 1) {
      auto expression = expression_of(*node.parts[1]);
      auto found = expression ? expression->find(text(0)) : std::vector<RegularExpression::Range>();
      variables_["RSTART"] = AwkValue(found.empty() ? 0.0 : static_cast<double>(found[0].from + 1));
      variables_["RLENGTH"] = AwkValue(found.empty() ? -1.0 : static_cast<double>(found[0].to - found[0].from));
      return variables_["RSTART"];
    }
    if (name == "int") return AwkValue(std::trunc(number(0)));
    if (name == "sqrt") return AwkValue(std::sqrt(number(0)));
    if (name == "exp") return AwkValue(std::exp(number(0)));
    if (name == "log") return AwkValue(std::log(number(0)));
    if (name == "sin") return AwkValue(std::sin(number(0)));
    if (name == "cos") return AwkValue(std::cos(number(0)));
    if (name == "atan2") return AwkValue(std::atan2(number(0), number(1)));
    if (name == "rand") return AwkValue(static_cast<double>(shell_.container().rng.below(1 << 30)) / (1 << 30));
    if (name == "systime") return AwkValue::from_input(format_date(shell_.process().wall(), "%s"));
    if (name == "strftime" && node.parts.size() == 1) return AwkValue(format_date(shell_.process().wall(), text(0)));
    if (name == "system") return AwkValue(shell_.run({"sh", "-c", text(0)}) * 1.0);
    if (name == "close") written_.erase(shell_.absolute(text(0)));
    if (name != "srand" && name != "fflush" && name != "close") refuse(name);
    return AwkValue(0.0);
  }

  double replaced(const AwkNode& node, bool is_everywhere) {
    auto expression = expression_of(*node.parts[0]);
    std::string text = value(*node.parts[1]).as_text(), result;
    std::string whole = node.parts.size() > 2 ? value(*node.parts[2]).as_text() : fields_[0];
    double count = 0;
    std::size_t at = 0;
    while (expression && at <= whole.size()) {
      pay(text.size());
      auto found = expression->find(whole, at);
      if (found.empty()) break;
      auto [from, to] = found[0];
      result += whole.substr(at, from - at);
      for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '&') {
          pay(to - from);
          result += whole.substr(from, to - from);
        } else {
          if (text[i] == '\\' && i + 1 < text.size() && text[i + 1] == '&') ++i;
          result += text[i];
        }
      }
      ++count;
      at = to;
      if (from == to) {
        if (at < whole.size()) result += whole[at];
        ++at;
      }
      if (!is_everywhere) break;
    }
    if (count == 0) return 0;
    if (at < whole.size()) result += whole.substr(at);
    if (node.parts.size() > 2) {
      assign(*node.parts[2], AwkValue(std::move(result)));
    } else {
      set_line(std::move(result));
    }
    return count;
  }

  Shell& shell_;
  const AwkProgram& program_;
  std::vector<bool> is_in_range_;
  std::unordered_map<std::string, AwkValue> variables_;
  std::unordered_map<std::string, std::map<std::string, AwkValue>> arrays_;
  Words fields_ = {""};
  std::set<std::string> written_;
  Jump jump_ = Jump::kNone;
  int exit_code_ = 0;
  std::size_t kept_bytes_ = 0, added_bytes_ = 0;
};

}  // namespace

int play_awk(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  Words files = options.operands;
  std::string text = options.has('f') ? shell.text_of_file(options.value('f')) : "";
  if (!options.has('f') && !files.empty()) {
    text = files[0];
    files.erase(files.begin());
  }
  shell.use_memory(text.size() * kTreeBytes);
  AwkProgram program = parse_awk(text, shell.process());
  if (!program.error.empty()) return shell.fail(fmt::format("{}: {}", line[0], program.error), 2);
  AwkRun run(shell, program);
  if (options.has('F')) run.set("FS", options.value('F'));
  for (const auto& one : options.values('v')) run.set(one.substr(0, one.find('=')), one.substr(one.find('=') + 1));
  if (std::ranges::all_of(files, [&](const auto& file) { return run.is_assignment(file); })) files.emplace_back("-");
  return run.run(line, files);
}

}  // namespace kubeloop::kubelet_sim
