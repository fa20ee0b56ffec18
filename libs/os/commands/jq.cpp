// The command jq: its options, its inputs and its exit code.
#include <fmt/format.h>

#include <algorithm>
#include <deque>

#include "libs/os/commands/jq_filter.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace jq {
namespace {

constexpr int kUsageCode = 2, kFilterCode = 3, kNoResultCode = 4, kErrorCode = 5;

constexpr std::pair<std::string_view, char> kLongSwitches[] = {
    {"--raw-output", 'r'},        {"--join-output", 'j'}, {"--compact-output", 'c'}, {"--exit-status", 'e'},
    {"--null-input", 'n'},        {"--slurp", 's'},       {"--raw-input", 'R'},      {"--sort-keys", 'S'},
    {"--monochrome-output", 'M'}, {"--unbuffered", 'M'}};

class JqCommand {
 public:
  JqCommand(Shell& shell, const Words& line) : shell_(shell), line_(line), runner_(shell) {}

  int play() {
    if (const auto problem = failure_of([&] { read_options(); })) return shell_.fail("jq: " + *problem, kUsageCode);
    Words names;
    for (const Binding& one : variables_) names.emplace_back(one.name);
    const std::string text = operands_.empty() ? "." : operands_[0];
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
        return shell_.container().guess("jq -e is taken to succeed on input that is not known"), 0;
    }
    if (status_ != 0 || !has('e')) return status_;
    return !last_ ? kNoResultCode : *last_ ? 0 : 1;
  }

 private:
  bool has(char letter) const { return switches_.contains(letter); }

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

  void read_options() {
    const Value environment = runner_.make(Kind::kObject);
    for (const auto& [name, one] : shell_.scope().variables) {
      if (one.is_exported) runner_.put(environment, runner_.string(name), runner_.string(one.value));
    }
    define("ENV", environment);
    variables_.push_back({&variables_.back(), "env", environment});
    for (std::size_t i = 1; i < line_.size(); ++i) {
      const std::string& word = line_[i];
      const auto* known = std::ranges::find_if(kLongSwitches, [&](const auto& one) { return one.first == word; });
      if (word == "--arg" || word == "--argjson") {
        if (i + 2 >= line_.size()) runner_.fail(word + " takes two parameters");
        const auto value = word == "--arg" ? runner_.string(line_[i + 2]) : Reader(runner_, line_[i + 2]).next();
        if (!value) runner_.fail("invalid JSON text passed to --argjson");
        define(line_[i + 1], *value);
        i += 2;
      } else if (known != std::end(kLongSwitches)) {
        switches_ += known->second;
      } else if (word.size() < 2 || word[0] != '-') {
        operands_.push_back(word);
      } else if (word.find_first_not_of("rjcensRSM", 1) == std::string::npos) {
        switches_ += word;
      } else {
        runner_.fail(fmt::format("the option {} is not known, or not simulated", word));
      }
    }
  }

  void read_inputs() {
    const Value all = runner_.make(Kind::kArray);
    auto use = [&](const Value& value) { has('s') ? runner_.add(all, value) : apply(value); };
    std::string raw;
    const Words files(operands_.begin() + (operands_.empty() ? 0 : 1), operands_.end());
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
    const Emit print = [&](const Item& one) {
      const bool is_raw = one.value.kind == Kind::kString && (has('r') || has('j'));
      shell_.print((is_raw ? one.value->text : runner_.json(one.value, {has('c') ? 0 : 2, has('S')})) +
                   (has('j') ? "" : "\n"));
      last_ = one.value.is_true();
      return true;
    };
    const auto problem = failure_of([&] { runner_.run(filter_, {input}, &variables_.back(), print); });
    status_ = problem ? shell_.fail("jq: error: " + *problem, kErrorCode) : 0;
  }

  Shell& shell_;
  const Words& line_;
  Runner runner_;
  std::string switches_;
  Words operands_;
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
