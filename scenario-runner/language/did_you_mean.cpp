// Finds the known word with the smallest edit distance to a misspelled one, and corrects values of the wrong form.
#include "scenario-runner/language/did_you_mean.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <optional>

#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxLength = 64;

// Lower case, without separators: "API-Server" and "apiserver" are the same word.
std::string normalized(std::string_view text) {
  std::string out;
  for (char c : text) {
    if (c == '-' || c == '_' || c == ' ' || c == '.') continue;
    out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return out;
}

template <class Words>
std::string find_nearest(std::string_view word, const Words& known) {
  std::string plain = normalized(word);
  if (plain.empty()) return "";
  std::string best;
  int best_distance = static_cast<int>(std::max<std::size_t>(1, plain.size() / 3)) + 1;
  for (const auto& candidate : known) {
    std::string other = normalized(candidate);
    int distance = plain == other ? 0 : edit_distance(plain, other);
    // Two words of two letters are always similar, so short words must be equal.
    bool is_too_short = std::min(plain.size(), other.size()) < 3 && distance > 0;
    if (is_too_short || distance >= best_distance) continue;
    best = candidate;
    best_distance = distance;
  }
  return best;
}

using nlohmann::json;

bool is_digits(const std::string& text) {
  return !text.empty() && text.size() < 10 && text.find_first_not_of("0123456789") == std::string::npos;
}

// The unit as Go writes it: "m" for "min" or "minutes". "" for other words.
std::string unit_of(const std::string& word) {
  static const std::vector<std::pair<std::string, std::set<std::string>>> kUnits = {
      {"ms", {"ms", "msec", "msecs", "milli", "millis", "millisecond", "milliseconds"}},
      {"s", {"s", "sec", "secs", "second", "seconds"}},
      {"m", {"m", "min", "mins", "minute", "minutes"}},
      {"h", {"h", "hr", "hrs", "hour", "hours"}}};
  for (const auto& [unit, words] : kUnits) {
    if (words.contains(word)) return unit;
  }
  return "";
}

}  // namespace

int edit_distance(std::string_view a, std::string_view b) {
  if (a.size() > kMaxLength || b.size() > kMaxLength) return static_cast<int>(std::max(a.size(), b.size()));
  using Row = std::array<int, kMaxLength + 1>;
  Row before{}, last{}, row{};
  for (std::size_t j = 0; j <= b.size(); ++j) last[j] = static_cast<int>(j);
  for (std::size_t i = 1; i <= a.size(); ++i) {
    row[0] = static_cast<int>(i);
    for (std::size_t j = 1; j <= b.size(); ++j) {
      int change = last[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
      row[j] = std::min({last[j] + 1, row[j - 1] + 1, change});
      bool is_exchange = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
      if (is_exchange) row[j] = std::min(row[j], before[j - 2] + 1);
    }
    before = last;
    last = row;
  }
  return last[b.size()];
}

std::string did_you_mean(std::string_view word, const std::vector<std::string>& known) {
  return find_nearest(word, known);
}

std::string did_you_mean(std::string_view word, const std::set<std::string>& known) {
  return find_nearest(word, known);
}

std::string suggest_duration(const json& value) {
  if (value.is_number_integer()) {
    std::string text = value.dump();
    if (text.starts_with('-')) text.erase(0, 1);
    return is_digits(text) ? text + "s" : "";
  }
  if (!value.is_string()) return "";
  std::string text = to_lower(value.get<std::string>());
  std::erase(text, ' ');
  if (text.starts_with('-')) text.erase(0, 1);
  if (is_digits(text)) return text + "s";
  auto letters = text.find_first_not_of("0123456789.");
  if (letters == std::string::npos || letters == 0) return "";
  std::string number = text.substr(0, letters);
  std::string unit = unit_of(text.substr(letters));
  if (text.substr(letters) == "d" && is_digits(number)) return std::to_string(std::stol(number) * 24) + "h";
  if (!unit.empty()) return parse_duration(number + unit) ? number + unit : "";
  return parse_duration(text) ? text : "";
}

std::string suggest_integer(const json& value) {
  if (value.is_string() && is_digits(value.get<std::string>())) return value.get<std::string>();
  if (!value.is_number_float()) return "";
  double number = value.get<double>();
  bool is_whole = number >= -1e9 && number <= 1e9 && number == static_cast<double>(static_cast<std::int64_t>(number));
  return is_whole ? std::to_string(static_cast<std::int64_t>(number)) : "";
}

std::string suggest_boolean(const json& value) {
  if (value == 1) return "true";
  if (value == 0) return "false";
  if (!value.is_string()) return "";
  std::string text = to_lower(value.get<std::string>());
  if (text == "true" || text == "yes" || text == "on" || text == "y") return "true";
  if (text == "false" || text == "no" || text == "off" || text == "n") return "false";
  return "";
}

std::string suggest_kind(const std::string& word, const Definitions& definitions) {
  std::vector<std::string> words;
  for (const auto& kind : definitions.all()) {
    const api::KindInfo& info = kind->info;
    words.insert(words.end(), {info.singular, info.plural, info.singular + "." + info.group, info.full_name});
  }
  for (const auto& info : api::Schema::builtin().kinds()) {
    if (info->is_served) words.push_back(to_lower(info->kind));
  }
  for (const auto& info : api::Schema::builtin().kinds()) {
    if (info->is_served) words.push_back(info->plural);
  }
  const std::string nearest = did_you_mean(word, words);
  const auto* info = find_served_kind(nearest);
  if (const auto custom = info ? nullptr : definitions.find(nearest)) {
    return custom->info.singular + (nearest.contains('.') ? "." + custom->info.group : "");
  }
  return info ? to_lower(info->kind) : "";
}

std::string suggest_object(const std::string& text) {
  std::vector<std::string> parts(1);
  for (char c : text) {
    bool is_separator = c == '/' || c == ' ' || c == ':' || (c == '.' && parts.size() < 3);
    if (!is_separator) {
      parts.back() += c;
    } else if (!parts.back().empty()) {
      parts.emplace_back();
    }
  }
  if (parts.back().empty()) parts.pop_back();
  if (parts.empty() || parts.size() > 3) return "";
  const auto* info = find_served_kind(parts[0]);
  if (!info) info = find_served_kind(suggest_kind(parts[0]));
  if (!info) return "";
  std::string kind = to_lower(info->kind);
  if (parts.size() == 1) return kind + (info->is_namespaced ? "/default/NAME" : "/NAME");
  if (!info->is_namespaced) return kind + "/" + parts.back();
  return kind + "/" + (parts.size() == 2 ? "default" : parts[1]) + "/" + parts.back();
}

}  // namespace kubeloop::simulator
