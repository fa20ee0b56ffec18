// Ranks the written nodes that may have made a field.
#include "features/manifests/render/origins/matching.hpp"

#include <algorithm>
#include <compare>
#include <tuple>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator::origins {
namespace {

using nlohmann::json;
using Role = SourceTree::Role;
using WrittenPath = std::vector<const Written*>;  // from the root

struct RenderedStep {
  std::string key;
  const json* value;
};

// From the object to the field, or as far as the object has it. A missing key may be there, but misspelt.
std::vector<RenderedStep> rendered_steps(const json& object, const std::string& pointer) {
  std::vector<RenderedStep> steps = {{"", &object}};
  const auto tokens = split(pointer, '/');
  for (std::size_t i = 1; i < tokens.size() && steps.back().value->is_structured(); ++i) {
    const json& parent = *steps.back().value;
    std::vector<std::string> keys;
    for (const auto& item : parent.items()) keys.push_back(escape_pointer(item.key()));
    std::string wanted(tokens[i]);
    if (parent.is_object() && std::ranges::count(keys, wanted) == 0) wanted = did_you_mean(wanted, keys);
    const std::size_t known = steps.size();
    for (const auto& item : parent.items()) {
      if (escape_pointer(item.key()) == wanted)
        steps.push_back({parent.is_array() ? std::string(kListItem) : item.key(), &item.value()});
    }
    if (steps.size() == known) break;
  }
  return steps;
}

int literal_size(std::string_view pattern) {
  return static_cast<int>(std::ssize(pattern) - std::ranges::count(pattern, kComputed));
}

bool has_literal_word(std::string_view pattern) {
  return to_lower(pattern).find_first_of("abcdefghijklmnopqrstuvwxyz0123456789") != std::string::npos;
}

bool fits_key(const Written& node, const std::string& key) {
  return (node.key == kListItem) == (key == kListItem) && fits_pattern(node.key, key);
}

// Positive for each scalar that agrees, negative for each that differs. A key that only one side has does not count:
// it may be under a condition, or come from a patch.
int resemblance(const Written& node, const json& value, bool enters_lists) {
  if (node.children.empty()) {
    if (value.is_structured() || literal_size(node.value) == 0) return 0;
    return fits_pattern(node.value, scalar_text(value)) ? 1 : -1;
  }
  int sum = 0;
  for (const Written& child : node.children) {
    if (child.key != kListItem) {
      if (value.contains(child.key)) sum += resemblance(child, value[child.key], enters_lists);
    } else if (value.is_array() && enters_lists) {
      int best = -1;
      for (const json& item : value) best = std::max(best, resemblance(child, item, true));
      sum += best;
    }
  }
  return sum;
}

// Whether the node is meant for another object or list item. Under conditions, a template may have a key twice.
bool has_other_identity(const Written& node, const json& value, std::string_view key) {
  const std::string& identity = api::text_at(value, key);
  const auto fits = [&](const Written& child) { return child.key == key && fits_pattern(child.value, identity); };
  return !identity.empty() && node[key] && std::ranges::none_of(node.children, fits);
}

// The length of the longest pattern that covers this node of a chart's values; 0 if none does.
int use_of_value(const std::set<std::string>& patterns, const WrittenPath& path) {
  std::string dotted = "^.";
  for (std::size_t i = 1; i < path.size(); ++i) {
    if (path[i]->key != kListItem) dotted += path[i]->key + ".";
  }
  int longest = 0;
  for (const std::string& pattern : patterns) {
    if (fits_pattern(pattern + kComputed, dotted)) longest = std::max(longest, literal_size(pattern));
  }
  return longest;
}

template <class Visit>
void visit_written(const Written& node, WrittenPath& path, const Visit& visit) {
  path.push_back(&node);
  visit(path);
  for (const Written& child : node.children) visit_written(child, path, visit);
  path.pop_back();
}

// The line of a long text that has `part`; else the whole text.
std::string line_with_part(const std::string& text, const std::string& part) {
  for (const std::string_view line : split(text, '\n')) {
    if (contains_word(line, part) && !trim(line).starts_with('#')) return std::string(trim(line));
  }
  return text;
}

const Written& written_line_for(const Written& node, const std::string& line) {
  const Written* best = &node;
  int longest = 0;
  for (const Written& candidate : node.lines) {
    if (literal_size(candidate.value) <= longest || !fits_pattern(candidate.value, line)) continue;
    best = &candidate;
    longest = literal_size(candidate.value);
  }
  return *best;
}

struct ChosenIngredient {
  bool has_part = false;
  bool is_whole = false;
  bool is_preferred = false;  // a value overrides an equal default, but a name's literal suffix is the likelier mistake
  int layer = 0;
  int use = 0;
  std::size_t size = 0;
  const Written* value = nullptr;
  SourceLine place{};

  [[nodiscard]] auto rank() const { return std::tie(has_part, is_whole, is_preferred, layer, use, size); }
};

// The value or literal that contributes most to `text`, which `node` has computed.
ChosenIngredient main_ingredient(const ObjectSources& sources, const Written& node, const std::string& text,
                                 const std::string& part) {
  const Ingredients ingredients = with_included(sources, node.ingredients);
  ChosenIngredient best;
  const auto offer = [&](const std::string& piece, ChosenIngredient offered) {
    offered.has_part = contains_word(piece, part);
    offered.is_whole = piece == text;
    offered.is_preferred = offered.is_whole == (offered.value != nullptr);
    offered.size = piece.size();
    if (offered.rank() > best.rank()) best = std::move(offered);
  };
  for (const WrittenText& literal : ingredients.literals) {
    if (contains_word(text, literal.text)) offer(literal.text, {.place = literal.place});
  }
  for (const SourceTree& tree : sources.trees) {
    if (tree.role != Role::kValues || ingredients.values.empty()) continue;
    WrittenPath path;
    visit_written(*tree.root, path, [&](const WrittenPath& at) {
      const Written& leaf = *at.back();
      const Written& line = written_line_for(leaf, text);
      const bool gives_all = has_literal_word(line.value) && fits_pattern(line.value, text);
      if (!gives_all && !contains_word(text, line.value)) return;
      if (const int use = use_of_value(ingredients.values, at); use > 0)
        offer(gives_all ? text : line.value, {.layer = tree.layer, .use = use, .value = &leaf, .place = line.place});
    });
  }
  return best;
}

// How well a written scalar explains a rendered one.
enum ScalarFit { kOtherValue, kUnderOtherKey, kWithAffixes, kByPattern, kEqualValue };

// The members are compared in this order, and the greatest wins.
struct NodeRank {
  bool fits = false;
  bool has_same_identity = true;
  int fit = 0;  // a ScalarFit, or the resemblance of a map or a list
  int layer = 0;
  std::size_t shared_steps = 0;
  int use = 0;
  int literal_bytes = 0;
  int neighbours = 0;
  auto operator<=>(const NodeRank&) const = default;
};

class FieldSearch {
 public:
  FieldSearch(const ObjectSources& sources, const std::vector<RenderedStep>& steps)
      : sources_(sources),
        steps_(steps),
        value_(*steps.back().value),
        text_(value_.is_structured() ? "" : scalar_text(value_)) {}

  [[nodiscard]] const Written* best_node() const {
    const Written* best = nullptr;
    std::optional<NodeRank> best_rank;
    for (const SourceTree& tree : sources_.trees) {
      WrittenPath path;
      visit_written(*tree.root, path, [&](const WrittenPath& at) {
        const auto rank = rank_of(tree, at);
        if (rank <= best_rank) return;
        best = at.back();
        best_rank = rank;
      });
    }
    return best;
  }

 private:
  // Nothing if the node cannot have made the field.
  [[nodiscard]] std::optional<NodeRank> rank_of(const SourceTree& tree, const WrittenPath& path) const {
    if (path.size() < 2) return std::nullopt;
    NodeRank rank{.layer = tree.layer};
    std::size_t& shared = rank.shared_steps;
    while (shared + 1 < std::min(path.size(), steps_.size()) &&
           fits_key(*path[path.size() - 1 - shared], steps_[steps_.size() - 1 - shared].key))
      ++shared;
    if (tree.role != Role::kValues && shared + 1 != path.size()) return std::nullopt;
    if (tree.role == Role::kObject && path.size() != steps_.size()) return std::nullopt;
    const Written& node = *path.back();
    if (value_.is_structured()) {
      const bool is_related = shared > 0 || node.children.size() == value_.size();
      rank.fit = is_related ? resemblance(node, value_, true) : 0;
      rank.fits = rank.fit > 0 || (rank.fit == 0 && tree.role == Role::kObject);
    } else {
      if (!node.children.empty()) return std::nullopt;
      rank.fit = scalar_fit(tree.role, node, shared);
      rank.fits = rank.fit != kOtherValue;
      rank.literal_bytes = literal_size(node.value);
    }
    if (!rank.fits && tree.role != Role::kObject) return std::nullopt;
    if (tree.role == Role::kValues) rank.use = use_of_value(sources_.used_values, path);
    if (tree.role == Role::kValues && rank.use == 0) return std::nullopt;
    compare_surroundings(path, rank);
    return rank;
  }

  [[nodiscard]] ScalarFit scalar_fit(Role role, const Written& node, std::size_t shared) const {
    if (!fits_pattern(node.value, text_))
      return role == Role::kObject && contains_word(text_, node.value) ? kWithAffixes : kOtherValue;
    if (role == Role::kValues && !has_literal_word(node.value)) return kOtherValue;
    if (shared == 0) return kUnderOtherKey;
    if (!node.value.contains(kComputed)) return kEqualValue;
    return main_ingredient(sources_, node, text_, "").is_whole ? kEqualValue : kByPattern;
  }

  void compare_surroundings(const WrittenPath& path, NodeRank& rank) const {
    for (std::size_t up = 0; up <= rank.shared_steps; ++up) {
      const Written& node = *path[path.size() - 1 - up];
      const RenderedStep& step = steps_[steps_.size() - 1 - up];
      const bool is_object = up + 1 == steps_.size();
      if ((is_object || step.key == kListItem) && has_other_identity(node, *step.value, is_object ? "kind" : "name"))
        rank.has_same_identity = false;
      rank.neighbours += resemblance(node, *step.value, false);
    }
  }

  const ObjectSources& sources_;
  const std::vector<RenderedStep>& steps_;
  const json& value_;
  std::string text_;
};

SourceLine line_of_scalar(const ObjectSources& sources, const Written& node, const std::string& value,
                          const std::string& part) {
  const std::string text = line_with_part(value, part);
  const bool is_long_text = trim(text).contains('\n');
  const Written& line = is_long_text ? node : written_line_for(node, text);
  const ChosenIngredient ingredient = main_ingredient(sources, line, text, part);
  const bool is_only_computed = !is_long_text && !has_literal_word(line.value) && ingredient.size > 0;
  return ingredient.has_part || ingredient.is_whole || is_only_computed ? ingredient.place : line.place;
}

}  // namespace

Ingredients with_included(const ObjectSources& sources, Ingredients ingredients) {
  std::set<std::string> added;
  while (added.size() < ingredients.templates.size()) {
    for (const std::string& name : std::set(ingredients.templates)) {
      const auto found = sources.templates.find(name);
      if (added.insert(name).second && found != sources.templates.end()) ingredients.add(*found->second);
    }
  }
  return ingredients;
}

std::optional<SourceLine> find_written_line(const ObjectSources& sources, const json& object,
                                            const std::string& pointer, const std::string& part) {
  for (auto steps = rendered_steps(object, pointer); steps.size() > 1; steps.pop_back()) {
    const Written* node = FieldSearch(sources, steps).best_node();
    if (node == nullptr) continue;
    const json& value = *steps.back().value;
    return value.is_structured() ? node->place : line_of_scalar(sources, *node, scalar_text(value), part);
  }
  return std::nullopt;
}

}  // namespace kubeloop::simulator::origins
