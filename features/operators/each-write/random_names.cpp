// Learns the patterns of random names from two runs, and applies them to one.
#include "features/operators/each-write/random_names.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "apiserver/faults/change_pattern.hpp"
#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kGeneratedLetters = 5;
constexpr std::size_t kLongestGeneratedName = 63;
constexpr std::size_t kLongestMaskedName = 253;
constexpr std::size_t kShortestMaskedText = 5;  // a shorter one could be in any field by chance
constexpr std::size_t kFewestTimeDigits = 8;    // of a date, or of the minutes since 1970

// Words and what stands between them, which together are the text.
std::vector<std::string> name_pieces(std::string_view text) {
  std::vector<std::string> pieces;
  for (const char c : text) {
    if (pieces.empty() || !is_in_name_word(c) || !is_in_name_word(pieces.back().back())) pieces.emplace_back();
    pieces.back() += c;
  }
  return pieces;
}

std::string name_in_key(const std::string& key) {
  return key.substr(key.rfind('/') + 1);
}

// The key with a * for what is random even if two runs agree on it: a generated suffix, and a time.
std::string key_without_known_randomness(const RunObject& object) {
  std::string key = object.key;
  const std::string name = name_in_key(key);
  const std::string& prefix = api::text_at(api::member_of(object.object, "metadata"), "generateName");
  // The pods of a StatefulSet have a generateName, but no random part.
  if (!prefix.empty() && name.size() >= std::min(prefix.size() + kGeneratedLetters, kLongestGeneratedName))
    key.replace(key.size() - name.size(), name.size(), prefix + "*");
  if (object.creator == RunObject::Creator::kStep) return key;
  std::string masked;
  for (const std::string& piece : name_pieces(key))
    masked += piece.size() >= kFewestTimeDigits && std::ranges::all_of(piece, is_digit) ? "*" : piece;
  return masked;
}

std::set<std::string> keys_of_run(const RunObjects& objects) {
  std::set<std::string> keys;
  for (const RunObject& object : objects) keys.insert(key_without_known_randomness(object));
  return keys;
}

// The patterns of those `keys` that have a word which the other run lacks.
std::set<std::string> patterns_of_keys(const std::set<std::string>& keys, const std::set<std::string>& other_keys) {
  std::set<std::string> known;
  for (const std::string& key : other_keys) {
    for (std::string& piece : name_pieces(key)) known.insert(std::move(piece));
  }
  std::set<std::string> patterns;
  for (const std::string& key : keys) {
    if (other_keys.contains(key)) continue;
    std::string pattern;
    for (const std::string& piece : name_pieces(key)) {
      const bool is_in_resource = !pattern.contains('/');
      const bool is_random = piece == "*" || (is_in_name_word(piece.front()) && !known.contains(piece));
      pattern += is_random && !is_in_resource ? std::string(1, kAnyWord) : piece;
    }
    patterns.insert(std::move(pattern));
  }
  return patterns;
}

}  // namespace

NamePatterns learn_name_patterns(const RunObjects& first, const RunObjects& second) {
  const std::set<std::string> first_keys = keys_of_run(first);
  const std::set<std::string> second_keys = keys_of_run(second);
  NamePatterns learned;
  std::ranges::set_intersection(first_keys, second_keys, std::inserter(learned.stable_keys, learned.stable_keys.end()));
  std::ranges::set_intersection(patterns_of_keys(first_keys, second_keys), patterns_of_keys(second_keys, first_keys),
                                std::back_inserter(learned.patterns));
  std::ranges::stable_sort(learned.patterns, {},
                           [](const std::string& pattern) { return std::ranges::count(pattern, kAnyWord); });
  return learned;
}

RandomNames::RandomNames(const RunObjects& objects, const NamePatterns& learned) {
  for (const RunObject& object : objects) {
    std::string key = key_without_known_randomness(object);
    const auto pattern = std::ranges::find_if(
        learned.patterns, [&key](const std::string& candidate) { return fits_word_pattern(candidate, key); });
    if (pattern != learned.patterns.end() && !learned.stable_keys.contains(key)) key = *pattern;
    std::ranges::replace(key, kAnyWord, '*');
    if (key != object.key) add_mask(name_in_key(object.key), name_in_key(key));
    keys_.emplace(object.key, std::move(key));
    add_mask(api::text_at(api::member_of(object.object, "status"), "podIP"), "(pod IP)");
    const std::string& cluster_ip = api::text_at(api::member_of(object.object, "spec"), "clusterIP");
    if (object.key.starts_with("services/")) add_mask(cluster_ip, "(cluster IP)");
  }
  // A label may have the random word without the rest of the name.
  for (const auto& [key, mask] : keys_) {
    const std::vector<std::string> words = name_pieces(key);
    const std::vector<std::string> masks = name_pieces(mask);
    for (std::size_t i = 0; i < words.size() && words.size() == masks.size(); ++i) {
      if (masks[i] == "*") add_mask(words[i], "*");
    }
  }
}

void RandomNames::add_mask(std::string_view text, std::string_view mask) {
  if (text.size() >= kShortestMaskedText && text != mask) masks_.emplace(text, mask);
}

std::string RandomNames::masked(std::string_view text) const {
  const auto is_boundary = [text](std::size_t at) {
    return at == 0 || at == text.size() || !is_in_name_word(text[at - 1]) || !is_in_name_word(text[at]);
  };
  std::string result;
  for (std::size_t begin = 0; begin < text.size();) {
    auto longest = masks_.end();
    const std::size_t last = is_boundary(begin) ? std::min(text.size(), begin + kLongestMaskedName) : begin;
    for (std::size_t end = begin + 1; end <= last; ++end) {
      if (!is_boundary(end)) continue;
      const std::string_view part = text.substr(begin, end - begin);
      const auto next = masks_.lower_bound(part);
      if (next == masks_.end() || !next->first.starts_with(part)) break;
      if (next->first == part) longest = next;
    }
    result += longest == masks_.end() ? text.substr(begin, 1) : std::string_view(longest->second);
    begin += longest == masks_.end() ? 1 : longest->first.size();
  }
  return result;
}

}  // namespace kubeloop::simulator
