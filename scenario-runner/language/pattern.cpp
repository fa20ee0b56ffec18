// Translates expressions for RE2, and bounds std::regex for those that RE2 does not take.
#include "scenario-runner/language/pattern.hpp"

#include <iterator>
#include <optional>
#include <regex>

#include "libs/base/text.hpp"
#include "libs/cel/pattern.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxBacktrackedPatternBytes = 4096;  // the parser of std::regex is recursive
constexpr std::size_t kMaxKeptPositions = 500'000;         // that a search keeps for backtracking; about 40 MB
constexpr std::string_view kSoGivenUp = ", so matching was stopped";
constexpr std::string_view kGivenUp = "needs too much backtracking; write it without lookahead and back references";

// What RE2 needs for the escape of that character. Nothing when only std::regex knows it.
std::optional<std::string> escape_for_re2(char c, bool is_in_class) {
  if (c == 's') return is_in_class ? "[:space:]" : "[[:space:]]";  // RE2's own lacks the vertical tab
  if (c == 'S') return is_in_class ? "[:^space:]" : "[[:^space:]]";
  if (is_digit(c) || c == 'c' || c == 'u') return std::nullopt;
  const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  // In ECMAScript, \A, \z, \Q and the like are the letters themselves.
  if (is_letter && !std::string_view("bBdDwWfnrtvx").contains(c)) return std::string(1, c);
  return std::string{'\\', c};
}

// An expression that means to RE2 what this one means in ECMAScript; nothing when there is none.
std::optional<std::string> translate_for_re2(std::string_view expression) {
  std::string translated;
  bool is_in_class = false;
  while (!expression.empty()) {
    std::size_t length = 1;
    if (expression.size() > 1 && expression[0] == '\\') {
      const auto escape = escape_for_re2(expression[1], is_in_class);
      if (!escape) return std::nullopt;
      translated += *escape;
      length = 2;
    } else if (is_in_class) {
      if (expression.starts_with("[.") || expression.starts_with("[=")) return std::nullopt;
      if (expression.starts_with("[:") && expression.contains(":]")) length = expression.find(":]") + 2;
      is_in_class = expression[0] != ']';
      translated += expression.substr(0, length);
    } else if (expression.starts_with("[^]") || expression.starts_with("[]")) {
      length = expression.find(']') + 1;
      translated += expression[1] == '^' ? "(?s:.)" : "[^\\x00-\\xff]";
    } else if (expression[0] == '.') {
      translated += "[^\\n\\r]";
    } else {
      is_in_class = expression[0] == '[';
      translated += expression[0];
    }
    expression.remove_prefix(length);
  }
  return translated;
}

struct SearchBudget {
  const std::string& expression;
  std::size_t steps = 0;
  std::size_t kept_positions = 0;

  void spend_step() {
    if (++steps > kMaxBacktrackingSteps || kept_positions > kMaxKeptPositions) throw PatternTooCostly(expression);
  }
};

// A position in the text that limits the time and the memory of a search by std::regex, which cannot be interrupted.
// Each comparison of two positions counts as a step, because every path that the search tries makes one. The copies
// that exist at once measure its memory, because it keeps one for each place to which it may backtrack.
struct BudgetIterator {
  using iterator_category = std::bidirectional_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = const char&;

  BudgetIterator() = default;
  BudgetIterator(std::string_view::const_iterator at, SearchBudget* budget) : at(at), budget(budget) {
    if (budget) ++budget->kept_positions;
  }
  BudgetIterator(const BudgetIterator& other) : BudgetIterator(other.at, other.budget) {}
  BudgetIterator& operator=(const BudgetIterator& other) {
    if (this == &other) return *this;
    if (other.budget) ++other.budget->kept_positions;
    if (budget) --budget->kept_positions;
    at = other.at;
    budget = other.budget;
    return *this;
  }
  ~BudgetIterator() {
    if (budget) --budget->kept_positions;
  }

  reference operator*() const { return *at; }
  BudgetIterator& operator++() {
    ++at;
    return *this;
  }
  BudgetIterator& operator--() {
    --at;
    return *this;
  }
  BudgetIterator operator++(int) { return {at++, budget}; }
  BudgetIterator operator--(int) { return {at--, budget}; }
  bool operator==(const BudgetIterator& other) const {
    if (budget) budget->spend_step();
    return at == other.at;
  }

  std::string_view::const_iterator at{};
  SearchBudget* budget = nullptr;
};

}  // namespace

PatternTooCostly::PatternTooCostly(const std::string& pattern)
    : CheckGivenUp(std::runtime_error("/" + pattern + "/ " + std::string(kGivenUp))) {}

CheckGivenUp::CheckGivenUp(const std::string& why) : std::runtime_error(why + std::string(kSoGivenUp)) {}

bool is_undecided(std::string_view problem) {
  return problem.contains(kGivenUp) || problem.contains(kSoGivenUp);
}

struct Pattern::Compiled {
  std::string expression;
  std::optional<cel::Pattern> linear;  // none: `backtracking` is used
  std::regex backtracking;
};

Result<Pattern> Pattern::parse(const std::string& expression) {
  auto compiled = std::make_shared<Compiled>();
  compiled->expression = expression;
  Pattern pattern;
  pattern.compiled_ = compiled;
  if (const auto translated = translate_for_re2(expression)) {
    if (auto linear = cel::Pattern::compile(*translated, cel::Pattern::Encoding::kBytes)) {  // logs need not be UTF-8
      compiled->linear = std::move(*linear);
      return pattern;
    }
  }
  if (expression.size() > kMaxBacktrackedPatternBytes) return failure(400, "BadRequest", "it is too long");
  try {
    compiled->backtracking.assign(expression, std::regex::ECMAScript);
  } catch (const std::regex_error& error) {
    return failure(400, "BadRequest", error.what());
  }
  return pattern;
}

bool Pattern::is_found_in(std::string_view text) const {
  if (compiled_->linear) return compiled_->linear->is_found_in(text);
  SearchBudget budget{compiled_->expression};
  const BudgetIterator begin{text.begin(), &budget};
  const BudgetIterator end{text.end(), &budget};
  return std::regex_search(begin, end, compiled_->backtracking);
}

}  // namespace kubeloop::simulator
