// The command jq: its options, its inputs and its exit code.
#include <fmt/format.h>

#include <algorithm>
#include <deque>

#include "libs/base/text.hpp"
#include "libs/os/commands/jq_filter.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace jq {
namespace {

constexpr int kUsageCode = 2, kFilterCode = 3, kNoResultCode = 4, kErrorCode = 5;

class JqCommand {
 public:
  JqCommand(Shell& shell, const Words& line) : shell_(shell), line_(line), options_(shell, line), runner_(shell) {}

  int play() {
    if (const auto problem = failure_of([&] { define_variables(); })) return shell_.fail("jq: " + *problem, kUsageCode);
    Words names;
    for (const Binding& one : variables_) names.emplace_back(one.name);
    std::string text = options_.operands.empty() ? "." : options_.operands[0];
    if (has('f') && !shell_.has_file(text)) return report_missing(shell_, line_, text), kUsageCode;
    if (has('f')) text = shell_.text_of_file(text);
    shell_.scan(text.size() * (20 + names.size()));
    shell_.use_memory(std::min(text.size(), kMaxFilterBytes) * sizeof(Filter) * 2);
    auto filter = parse_filter(text, names);
    if (!filter) return shell_.fail(fmt::format("jq: error: {}\njq: 1 compile error", filter.error()), kFilterCode);
    filter_ = std::move(*filter);
    if (has('n')) {
      apply(Value());
    } else if (const auto problem = failure_of([&] { read_inputs(); })) {
      return shell_.fail("jq: parse error: " + *problem, kErrorCode);
    }
    if (is_input_unknown_) {
      if (const auto& output = shell_.process().streams[1]) output->mark_unknown();
      if (has('e') && status_ == 0 && !last_)
        return shell_.container().guess("jq -e is assumed to succeed on input that is not known"), 0;
    }
    if (status_ != 0 || !has('e')) return status_;
    return !last_ ? kNoResultCode : *last_ ? 0 : 1;
  }

 private:
  bool has(char letter) const { return options_.has(letter); }

  std::optional<std::string> failure_of(const std::function<void()>& work) {
    Value message;
    try {
      work();
      return std::nullopt;
    } catch (const Failure& failure) {
      message = failure.message;
    }
    shell_.process().work(kCommandCost * 10);
    return message.kind == Kind::kString ? message->text : fmt::format("({}, not a string)", message.type());
  }

  void define(const std::string& name, Value value) {
    variables_.push_back(
        {variables_.empty() ? nullptr : &variables_.back(), names_.emplace_back("$" + name), std::move(value)});
  }

  void define_variables() {
    const Value environment = runner_.make(Kind::kObject);
    for (const auto& [name, one] : shell_.scope().variables) {
      if (one.is_exported) runner_.put(environment, runner_.string(name), runner_.string(one.value));
    }
    define("ENV", environment);
    variables_.push_back({&variables_.back(), "env", environment});
    for (const std::string_view option : {"arg", "argjson", "rawfile"}) {
      const Words pairs = options_.values(option);
      for (std::size_t i = 0; i + 1 < pairs.size(); i += 2) {
        if (option == "rawfile" && !shell_.has_file(pairs[i + 1])) runner_.fail("Could not open " + pairs[i + 1]);
        const std::string text = option == "rawfile" ? shell_.text_of_file(pairs[i + 1]) : pairs[i + 1];
        const auto value = option == "argjson" ? Reader(runner_, text).next() : runner_.string(text);
        if (!value) runner_.fail("invalid JSON text passed to --argjson");
        define(pairs[i], *value);
      }
    }
  }

  void read_inputs() {
    const Value all = runner_.make(Kind::kArray);
    auto use = [&](const Value& value) { has('s') ? runner_.add(all, value) : apply(value); };
    std::string raw;
    const Words& operands = options_.operands;
    const Words files(operands.begin() + (operands.empty() ? 0 : 1), operands.end());
    const int missing = for_each_input(shell_, line_, files, [&](Stream& stream) {
      if (!has('R')) {
        for (Reader reader(runner_, "", &stream); const auto value = reader.next();) use(*value);
      } else if (has('s')) {
        raw += shell_.read_all(stream);
      } else {
        while (const auto row = shell_.read_line(stream)) apply(runner_.string(row->substr(0, row->find('\n'))));
      }
      is_input_unknown_ = is_input_unknown_ || stream.is_unknown();
    });
    if (has('s')) apply(has('R') ? runner_.string(raw) : all);
    if (missing != 0) status_ = kUsageCode;
  }

  void apply(const Value& input) {
    const int indent = has('c') ? 0 : leading_number(options_.value("indent"), 2);
    const Emit print = [&](const Item& one) {
      const bool is_raw = one.value.kind == Kind::kString && (has('r') || has('j'));
      shell_.print((is_raw ? one.value->text : runner_.json(one.value, {indent, has('S')})) + (has('j') ? "" : "\n"));
      last_ = one.value.is_true();
      return true;
    };
    const auto problem = failure_of([&] { runner_.run(filter_, {input}, &variables_.back(), print); });
    status_ = problem ? shell_.fail("jq: error: " + *problem, kErrorCode) : 0;
  }

  Shell& shell_;
  const Words& line_;
  const CommandLine options_;
  Runner runner_;
  std::deque<std::string> names_;
  std::deque<Binding> variables_;
  Filter filter_;
  int status_ = 0;
  std::optional<bool> last_;  // whether the last result was true
  bool is_input_unknown_ = false;
};

}  // namespace
}  // namespace jq

int play_jq(Shell& shell, const Words& line) {
  if (line.size() == 2 && line[1] == "--version") return shell.print("jq-1.7.1\n"), 0;
  return jq::JqCommand(shell, line).play();
}

}  // namespace kubeloop::kubelet_sim
