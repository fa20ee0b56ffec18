// Reads flags and their values.
#include "features/toolbox/kubectl/flags.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/time.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

struct KnownFlag {
  std::string name;
  bool takes_value = true;
};

std::optional<KnownFlag> find_known_flag(std::string_view known, std::string_view name) {
  for (auto flag : split(known, ' ')) {
    const auto names = split(flag.substr(0, flag.find('=')), ',');
    if (!name.empty() && std::ranges::count(names, name) > 0)
      return KnownFlag{std::string(names[0]), flag.ends_with('=')};
  }
  return std::nullopt;
}

}  // namespace

void give_up(const std::string& message) {
  throw Refusal{"error: " + message, 0, message};
}

Flags::Flags(const Words& line, std::string_view known) : Flags(line, known, true) {}

Words Flags::operands_of(const Words& line, std::string_view known) {
  return Flags(line, known, false).operands;
}

std::string Flags::first_unknown(const Words& line, std::string_view known) {
  return Flags(line, known, false).first_unknown_;
}

Flags::Flags(const Words& line, std::string_view known, bool is_strict) {
  constexpr std::size_t kMaxWords = 2000, kMostLetters = 4;
  if (line.size() > kMaxWords) give_up("kubeloop: the command line has too many words");
  for (std::size_t i = 1; i < line.size(); ++i) {
    std::string word = line[i];
    if (word == "--") {
      command.assign(line.begin() + static_cast<std::ptrdiff_t>(i) + 1, line.end());
      return;
    }
    if (word.size() < 2 || word[0] != '-') {
      operands.push_back(word);
      continue;
    }
    // In "-it", each letter but the last is a flag without a value.
    for (; word[1] != '-' && word.size() > 2 && word.size() <= kMostLetters && word[2] != '='; word.erase(1, 1)) {
      const auto letter = find_known_flag(known, word.substr(1, 1));
      if (!letter || letter->takes_value) break;
      given_[letter->name].emplace_back("true");
    }
    const std::size_t end = word[1] == '-' ? std::min(word.find('='), word.size()) : 2;
    const auto found = find_known_flag(known, word[1] == '-' ? word.substr(2, end - 2) : word.substr(1, 1));
    const auto flag = found.value_or(KnownFlag());
    const bool has_value = end < word.size();
    if (!found && first_unknown_.empty()) first_unknown_ = word.substr(0, end);
    if (is_strict && (!found || (has_value && word[end] != '=' && !flag.takes_value)))
      give_up(fmt::format("kubeloop: the flag {} is unknown or not simulated", word.substr(0, word.find('='))));
    if (is_strict && !has_value && flag.takes_value && i + 1 == line.size()) give_up("flag needs an argument: " + word);
    const bool takes_next = !has_value && flag.takes_value && i + 1 < line.size();
    given_[flag.name].push_back(has_value    ? word.substr(end + (word[end] == '=' ? 1 : 0))
                                : takes_next ? line[++i]
                                             : "true");
    in_order.push_back(fmt::format("--{}={}", flag.name, given_[flag.name].back()));
  }
}

bool Flags::is_on(const std::string& name, bool otherwise) const {
  if (!has(name)) return otherwise;
  const auto text = to_lower(value(name));
  if (text == "true" || text == "t" || text == "1") return true;
  if (text == "false" || text == "f" || text == "0") return false;
  give_up(fmt::format(R"(invalid argument "{}" for "--{}" flag)", value(name), name));
}

std::string Flags::value(const std::string& name, std::string otherwise) const {
  if (has(name)) return given_.at(name).back();
  return otherwise;
}

std::string Flags::required(const std::string& name) const {
  if (value(name).empty()) give_up(fmt::format(R"(required flag(s) "{}" not set)", name));
  return value(name);
}

std::int64_t Flags::number(const std::string& name, std::int64_t otherwise) const {
  if (!has(name)) return otherwise;
  const auto text = value(name);
  if (const auto parsed = parse_number<std::int64_t>(text)) return *parsed;
  give_up(fmt::format(R"(invalid argument "{}" for "--{}" flag)", text, name));
}

Flags Flags::without(const std::string& name) const {
  Flags rest = *this;
  rest.given_.erase(name);
  return rest;
}

Duration Flags::duration(const std::string& name, Duration otherwise) const {
  if (!has(name)) return otherwise;
  const auto time = api::parse_signed_duration(value(name));
  if (!time) give_up(fmt::format(R"(invalid argument "{}" for "--{}" flag: {})", value(name), name, time.error()));
  return std::min(*time, kLongestRun);
}

}  // namespace kubeloop::kubelet_sim::kubectl
