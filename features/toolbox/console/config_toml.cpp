// A recursive parser of TOML 1.0 that keeps no values.
#include "features/toolbox/console/config_toml.hpp"

#include <algorithm>
#include <set>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxTomlDepth = 16;  // of values in each other, and the parts of a key
constexpr std::size_t kMaxTomlKeyBytes = 256;
constexpr std::string_view kBareKeyCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";

// Its functions return false after an error.
class TomlReader {
 public:
  explicit TomlReader(std::string_view text) : text_(text), rest_(text) {}

  bool read_document() {
    for (skip_blank_lines(); !rest_.empty(); skip_blank_lines()) {
      if (!(rest_.starts_with('[') ? read_header() : read_setting(table_, 0))) return false;
      skip_blanks();
      if (!rest_.empty() && !take("\n") && !take("\r\n")) return fail("expected newline");
    }
    return true;
  }

  TomlSettings settings;
  TomlError error;

 private:
  using Key = std::vector<std::string>;

  bool fail(const std::string& message) {
    const std::string_view read = text_.substr(0, text_.size() - rest_.size());
    error = {static_cast<int>(std::ranges::count(read, '\n')) + 1, static_cast<int>(read.size() - read.rfind('\n')),
             message};
    return false;
  }
  bool fail_for_duplicate(const std::string& message) {
    error.message = message;
    return false;
  }
  bool take(std::string_view wanted) {
    const bool is_there = rest_.starts_with(wanted);
    if (is_there) rest_.remove_prefix(wanted.size());
    return is_there;
  }
  std::string_view take_until(std::size_t end) {
    const std::string_view taken = rest_.substr(0, end);
    rest_.remove_prefix(taken.size());
    return taken;
  }
  void skip_blanks() {  // and a comment
    take_until(rest_.find_first_not_of(" \t"));
    if (rest_.starts_with('#')) take_until(rest_.find('\n'));
  }
  void skip_blank_lines() {
    for (skip_blanks(); take("\n") || take("\r\n");) skip_blanks();
  }

  bool read_string() {
    const bool is_long = rest_.starts_with("'''") || rest_.starts_with(R"(""")");
    const std::string_view quote = take_until(is_long ? 3 : 1);
    while (!take(quote)) {
      if (rest_.empty()) return fail("string not terminated");
      if (rest_[0] == '\n' && !is_long)
        return fail(quote == "'" ? "literal strings cannot have new lines" : "basic strings cannot have new lines");
      const bool is_escape = quote[0] == '"' && take("\\");
      if (is_escape && rest_.find_first_of(is_long ? "btnfr\"\\uU \r\n" : "btnfr\"\\uU") != 0)
        return fail("invalid escaped character");
      take_until(1);
    }
    return true;
  }

  bool read_key(Key& key) {
    do {
      skip_blanks();
      const std::string_view before = rest_;
      if (rest_.starts_with('"') || rest_.starts_with('\'')) {
        if (!read_string()) return false;
        key.emplace_back(before.substr(1, before.size() - rest_.size() - 2));
      } else if (key.emplace_back(take_until(rest_.find_first_not_of(kBareKeyCharacters))).empty()) {
        return fail(concatenated({"invalid character at start of key: ", rest_.substr(0, 1)}));
      }
      if (key.size() > kMaxTomlDepth || key.back().size() > kMaxTomlKeyBytes)
        return fail("kubeloop: the key is too long");
      skip_blanks();
    } while (take("."));
    return true;
  }

  bool read_header() {
    const bool is_array = take("[[");
    if (!is_array) take("[");
    table_.clear();
    if (!read_key(table_)) return false;
    if (!take(is_array ? "]]" : "]")) return fail("expected character ]");
    if (is_array) forget_below(table_);
    if (settings.contains(table_))
      return fail_for_duplicate("key " + table_.back() + " should be a table, not a value");
    return tables_.insert(table_).second || fail_for_duplicate("table " + table_.back() + " already exists");
  }

  // For the next element of an array.
  void forget_below(const Key& key) {
    const auto is_below = [&](const Key& one) { return std::ranges::mismatch(key, one).in1 == key.end(); };
    for (auto at = tables_.lower_bound(key); at != tables_.end() && is_below(*at);) at = tables_.erase(at);
    for (auto at = settings.lower_bound(key); at != settings.end() && is_below(at->first);) at = settings.erase(at);
  }

  bool read_setting(Key key, std::size_t depth) {
    if (!read_key(key)) return false;
    if (!take("=")) return fail("expected character =");
    if (settings.contains(key)) return fail_for_duplicate("key " + key.back() + " is already defined");
    skip_blanks();
    const std::string_view before = rest_;
    if (!read_value(key, depth)) return false;
    if (!before.starts_with('{')) settings[key] = before.substr(0, before.size() - rest_.size());
    return true;
  }

  bool read_value(const Key& key, std::size_t depth) {
    if (depth > kMaxTomlDepth) return fail("kubeloop: the value is nested too deeply");
    if (rest_.starts_with('"') || rest_.starts_with('\'')) return read_string();
    if (take("[")) return read_array(key, depth + 1);
    if (take("{")) return read_inline_table(key, depth + 1);
    if (take("true") || take("false") || take("inf") || take("nan")) return true;
    if (rest_.find_first_of("0123456789+-") != 0) return fail("incomplete number");
    take_until(rest_.find_first_not_of("0123456789abcdefABCDEFxo_+-.:TZ"));
    return true;
  }

  bool read_array(const Key& key, std::size_t depth) {
    for (skip_blank_lines(); !take("]"); skip_blank_lines()) {
      if (!read_value(key, depth)) return false;
      forget_below(key);
      skip_blank_lines();
      if (!take(",") && !rest_.starts_with(']')) return fail("array elements must be separated by commas");
    }
    return true;
  }

  bool read_inline_table(const Key& key, std::size_t depth) {
    skip_blanks();
    if (take("}")) return true;
    do {
      if (!read_setting(key, depth)) return false;
      skip_blanks();
    } while (take(","));
    return take("}") || fail("expected character }");
  }

  std::string_view text_, rest_;
  Key table_;
  std::set<Key> tables_;
};

}  // namespace

std::expected<TomlSettings, TomlError> read_toml(std::string_view text) {
  TomlReader reader(text);
  if (!reader.read_document()) return std::unexpected(reader.error);
  return std::move(reader.settings);
}

}  // namespace kubeloop::kubelet_sim
