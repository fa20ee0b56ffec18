// Replaces confidential values by "(hidden)" in finished output, whatever part of the program has quoted them. It finds
// a value also where it is escaped, encoded, wrapped over lines, or cut off with "...". The cost is linear in the
// values, the public texts and the output. Pure, and not thread-safe.
//
// One rule keeps paths, names and our own sentences whole: what consists of whole words of a public text stays. With
// the public text "envs/staging/postgresql.yaml", the value "staging" is never hidden. The value "postgres" is hidden,
// except within the word "postgresql".
#pragma once
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace kubeloop::cli {

inline constexpr std::string_view kHiddenValue = "(hidden)";

// Where a format has room for users' text. Its keys, tags and scripts are never changed.
enum class Syntax : std::uint8_t { kText, kJson, kMarkup };

class ValueMask {
 public:
  // A value with fewer than kShortestMaskedValue bytes is ignored.
  void hide(std::string_view value);
  // It counts for all values, whether they are added before or after.
  void declare_public(std::string_view text);

  [[nodiscard]] std::string apply(std::string_view output, Syntax syntax = Syntax::kText);
  [[nodiscard]] bool is_empty() const { return values_.empty(); }

 private:
  bool is_public(std::string_view text);
  std::size_t hidden_length(std::string_view text, std::size_t at);
  std::string in_text(std::string_view text);
  std::string in_json_string(std::string_view literal);
  std::string in_json(std::string_view text);
  std::string in_escaped_text(std::string_view text);
  std::string in_tag(std::string_view tag);
  std::string in_markup(std::string_view text);

  // In all of these, white space is a single space.
  std::deque<std::string> values_;
  std::map<std::string, const std::string*, std::less<>> spellings_;  // in pieces of a limited length, with their value
  std::unordered_set<std::uint64_t> beginnings_;                      // the first bytes of the spellings
  std::vector<std::string> unindexed_texts_;                          // public; indexed when output first has a value
  std::unordered_set<std::uint64_t> public_phrases_;                  // hashes of up to three words and signs in a row
};

}  // namespace kubeloop::cli
