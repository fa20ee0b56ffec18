// Splits a command line into flags, and joins them again.
#include "libs/api/flags/given_flags.hpp"

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

// Any other word with one dash is a value: "-1", or "-job-controller".
std::string with_two_dashes(const std::string& word) {
  if (word == "-h") return "--help";
  if (word == "-v" || word.starts_with("-v=")) return "-" + word;
  if (word.size() > 2 && word.starts_with("-v") && is_digit(word[2])) return "--v=" + word.substr(2);
  return word;
}

}  // namespace

GivenFlags split_flags(const std::vector<std::string>& words) {
  GivenFlags flags;
  for (const auto& given : words) {
    const std::string word = with_two_dashes(given);
    if (word.size() > 2 && word.starts_with("--")) {
      const auto equals = word.find('=');
      GivenFlag& flag = flags.emplace_back();
      flag.name = word.substr(0, equals).substr(2);
      std::ranges::replace(flag.name, '_', '-');
      if (equals != std::string::npos) flag.value = word.substr(equals + 1);
    } else if (!flags.empty() && !flags.back().value) {
      flags.back().value = word;
    } else {
      flags.push_back({"", word});
    }
  }
  return flags;
}

std::vector<std::string> flag_words(const GivenFlags& flags) {
  std::vector<std::string> words;
  for (const auto& flag : flags) {
    if (flag.name.empty()) {
      words.push_back(flag.value.value_or(""));
    } else {
      words.push_back("--" + flag.name + (flag.value ? "=" + *flag.value : ""));
    }
  }
  return words;
}

std::string last_value(const GivenFlags& flags, std::string_view name, std::string otherwise) {
  for (const auto& flag : flags) {
    if (flag.name == name) otherwise = flag.value.value_or("true");
  }
  return otherwise;
}

std::optional<bool> parse_go_bool(std::string_view text) {
  if (std::ranges::count(split("1 t T true True TRUE", ' '), text) > 0) return true;
  if (std::ranges::count(split("0 f F false False FALSE", ' '), text) > 0) return false;
  return std::nullopt;
}

}  // namespace kubeloop::api
