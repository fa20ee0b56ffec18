// First merges the definitions of all files as JSON, and then compiles the result.
#include "features/toolbox/security/falco/rules.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::falco {
namespace {

using api::member_of;
using api::text_at;
using Json = nlohmann::json;

constexpr std::size_t kMaxDefinitions = 1000;
constexpr std::size_t kMaxListItems = 10'000;
constexpr std::size_t kMaxExpandedBytes = 1 << 20;  // of all definitions, with their macros and lists written out

struct DefinitionKind {
  std::string_view name;
  std::string_view needed, appendable, others;  // keys
};
constexpr DefinitionKind kDefinitionKinds[] = {
    {"list", "items", "items", ""},
    {"macro", "condition", "condition", "source"},
    {"rule", "desc condition output priority", "condition output desc tags exceptions",
     "source enabled warn_evttypes skip-if-unknown-filter capture capture_duration"}};

struct RulesError {
  std::string message;
};

struct Definition {
  std::string kind;
  std::string name;
  Json keys;
  std::string place;           // "PATH:LINE" of its last change
  std::size_t defined_at = 0;  // the positions of its first and last entries, among those of all files
  std::size_t changed_at = 0;

  std::string said(std::string_view text) const { return fmt::format("{}: {} '{}': {}", place, kind, name, text); }
  [[noreturn]] void reject(std::string_view why) const { throw RulesError{said(why)}; }
};

bool is_listed_key(std::string_view keys, std::string_view key) {
  return std::ranges::count(split(keys, ' '), key) > 0;
}

// An exception with a known name only adds values.
void append_exceptions(Json& known, const Json& added) {
  for (const Json& one : added) {
    const auto same = std::find_if(known.begin(), known.end(),
                                   [&](const Json& old) { return member_of(old, "name") == member_of(one, "name"); });
    if (same == known.end()) {
      known.push_back(one);
    } else {
      for (const Json& value : member_of(one, "values")) (*same)["values"].push_back(value);
    }
  }
}

// An exception that replaces one of the same name may leave its fields out.
void inherit_fields(Json& exceptions, const Json& known) {
  for (Json& one : exceptions) {
    for (const Json& old : known) {
      if (one.contains("fields") || member_of(old, "name") != member_of(one, "name")) continue;
      one["fields"] = member_of(old, "fields");
      one["comps"] = member_of(old, "comps");
    }
  }
}

void append_value(Json& known, const std::string& key, const Json& added) {
  if (key == "exceptions") return append_exceptions(known, added);
  if (added.is_string()) known = known.get<std::string>() + " " + added.get<std::string>();
  if (!added.is_array()) return;
  for (const Json& item : added) known.push_back(item);
}

void check_types(const Definition& entry) {
  for (const auto& [key, value] : entry.keys.items()) {
    if (is_listed_key("desc condition output priority source", key) && !value.is_string())
      entry.reject(key + " must be text");
    if (is_listed_key("items tags exceptions", key) && !value.is_array()) entry.reject(key + " must be a list");
    if (is_listed_key("enabled append", key) && !value.is_boolean()) entry.reject(key + " must be true or false");
    if (key == "override" && !value.is_object()) entry.reject("override must map keys to append or replace");
  }
  for (const Json& exception : member_of(entry.keys, "exceptions")) {
    const Json& values = member_of(exception, "values");
    if (text_at(exception, "name").empty() || !(values.is_null() || values.is_array()))
      entry.reject("an exception needs a name, and its values must be a list");
  }
}

// What the entry does to each key of an earlier definition: "append" or "replace". Null: it is a whole definition.
Json changes_of(const Definition& entry, const DefinitionKind& kind) {
  const bool appends = member_of(entry.keys, "append") == true;
  Json changes = member_of(entry.keys, "override");
  if (appends && !changes.is_null()) entry.reject("override and append: true cannot be used together");
  if (changes.is_null() && !appends) {
    const auto is_given = [&](std::string_view key) { return entry.keys.contains(key); };
    const bool only_toggles = is_given("enabled") && std::ranges::none_of(split(kind.needed, ' '), is_given);
    return only_toggles ? Json::object({{"enabled", "replace"}}) : changes;
  }
  if (appends) changes = Json::object();
  for (const auto& [key, value] : entry.keys.items()) {
    if (appends && is_listed_key(kind.appendable, key)) changes[key] = "append";
    if (!appends && key != "override" && key != "source" && !changes.contains(key))
      entry.reject(fmt::format("unexpected key '{}': override does not list it", key));
  }
  return changes;
}

// "proc.name = "a"", for one field of an exception.
std::string exception_test(const std::string& field, const std::string& comparison, const Json& value) {
  Words quoted;
  for (const auto& text : scalars_of(value))
    quoted.push_back('"' + replace_all(replace_all(std::string(trim(text, "\"")), "\\", "\\\\"), "\"", "\\\"") + '"');
  const std::string values = fmt::to_string(fmt::join(quoted, ", "));
  return fmt::format("{} {} {}", field, comparison,
                     is_listed_key("in intersects pmatch", comparison) ? "(" + values + ")" : values);
}

std::string condition_with_exceptions(const Definition& rule) {
  std::string text = text_at(rule.keys, "condition");
  Words excepted;
  for (const Json& exception : member_of(rule.keys, "exceptions")) {
    const Words fields = scalars_of(member_of(exception, "fields"));
    const bool is_single = member_of(exception, "fields").is_string();
    Words comparisons = scalars_of(member_of(exception, "comps"));
    if (comparisons.empty()) comparisons.assign(fields.size(), is_single ? "in" : "=");
    if (fields.empty() || comparisons.size() != fields.size())
      rule.reject("an exception needs fields, and as many comps as fields");
    const Json& values = member_of(exception, "values");
    if (is_single) {
      if (!values.empty()) excepted.push_back(exception_test(fields[0], comparisons[0], values));
      continue;
    }
    for (const Json& tuple : values) {
      if (!tuple.is_array() || tuple.size() != fields.size()) rule.reject("an exception needs a value for each field");
      Words tests;
      for (std::size_t i = 0; i < fields.size(); ++i)
        tests.push_back(exception_test(fields[i], comparisons[i], tuple[i]));
      excepted.push_back(fmt::to_string(fmt::join(tests, " and ")));
    }
  }
  return excepted.empty() ? text : fmt::format("({}) and not ({})", text, fmt::join(excepted, " or "));
}

class RulesReader {
 public:
  void read(const RulesFile& file) {
    const auto documents = api::parse_yaml(file.text, file.path);
    if (!documents) throw RulesError{documents.error().message()};
    for (const auto& document : *documents) {
      if (!document.value.is_array())
        throw RulesError{file.path + ":1: a rules file must be a list, in which each entry begins with '- '"};
      for (std::size_t i = 0; i < document.value.size(); ++i) {
        const auto position = document.positions.find(fmt::format("/{}", i));
        const int line = position == document.positions.end() ? 1 : position->second.line;
        read_entry(document.value[i], fmt::format("{}:{}", file.path, line));
      }
    }
  }

  RuleSet compiled() {
    for (const Definition& one : definitions_) {
      if (one.kind == "list") expand_list(one);
    }
    for (const Definition& one : definitions_) {
      if (one.kind == "macro") compiled_condition(one, text_at(one.keys, "condition"));
      if (one.kind == "rule") result_.rules.push_back(compiled_rule(one));
    }
    return std::move(result_);
  }

 private:
  Definition* find(std::string_view kind, std::string_view name) {
    const auto found =
        std::ranges::find_if(definitions_, [&](const auto& one) { return one.name == name && one.kind == kind; });
    return found == definitions_.end() ? nullptr : &*found;
  }
  void warn(std::string text) {
    if (std::ranges::count(result_.warnings, text) == 0) result_.warnings.push_back(std::move(text));
  }

  void count_bytes(const Definition& user, std::size_t bytes) {
    expanded_bytes_ += bytes;
    if (expanded_bytes_ > kMaxExpandedBytes)
      user.reject(fmt::format("with their macros and lists written out, the rules have more than {} MiB",
                              kMaxExpandedBytes >> 20));
  }
  const Words& counted_items(const Definition& user, const std::string& list) {
    const Words& items = lists_[list];
    for (const auto& item : items) count_bytes(user, item.size() + 1);
    return items;
  }

  void read_entry(const Json& keys, const std::string& place) {
    if (++entries_ > kMaxDefinitions) throw RulesError{fmt::format("{}: more than {} entries", place, kMaxDefinitions)};
    if (keys.contains("required_engine_version") || keys.contains("required_plugin_versions")) return;
    for (const DefinitionKind& kind : kDefinitionKinds) {
      const std::string key(kind.name);
      if (text_at(keys, key).empty()) continue;
      Definition entry{key, text_at(keys, key), keys, place, entries_, entries_};
      entry.keys.erase(key);
      return define(std::move(entry), kind);
    }
    throw RulesError{place + ": an entry must have a name in the key rule, macro or list"};
  }

  void define(Definition entry, const DefinitionKind& kind) {
    check_types(entry);
    for (const auto& [key, value] : entry.keys.items()) {
      if (!is_listed_key(fmt::format("{} {} {} append override", kind.needed, kind.appendable, kind.others), key))
        warn(entry.said(fmt::format("the key '{}' is unknown", key)));
    }
    Definition* known = find(entry.kind, entry.name);
    const Json changes = changes_of(entry, kind);
    if (changes.is_null()) {
      for (const auto key : split(kind.needed, ' ')) {
        if (!entry.keys.contains(key)) entry.reject(fmt::format("the key '{}' is missing", key));
      }
      if (known) entry.defined_at = known->defined_at;
      (known ? *known : definitions_.emplace_back()) = std::move(entry);
      return;
    }
    if (!known) entry.reject("it changes a definition that has not been loaded before it");
    for (const auto& [key, how] : changes.items()) {
      if (!entry.keys.contains(key)) entry.reject(fmt::format("override lists '{}', but that key is missing", key));
      if (how == "replace" && key != "source") {
        if (key == "exceptions") inherit_fields(entry.keys[key], known->keys[key]);
        known->keys[key] = entry.keys[key];
      } else if (how == "append" && is_listed_key(kind.appendable, key)) {
        append_value(known->keys[key], key, entry.keys[key]);
      } else {
        entry.reject(fmt::format("override cannot do {} with '{}'", how.dump(), key));
      }
    }
    known->place = entry.place;
    known->changed_at = entry.changed_at;
  }

  // An item that names an earlier list stands for its items.
  void expand_list(const Definition& list, int depth = 0) {
    constexpr int kMaxListDepth = 20;
    if (lists_.contains(list.name)) return;
    if (depth > kMaxListDepth) list.reject("it refers to itself");
    Words items;
    for (const auto& item : scalars_of(member_of(list.keys, "items"))) {
      const Definition* inner = find("list", item);
      if (inner && inner != &list && inner->defined_at < list.changed_at) {
        expand_list(*inner, depth + 1);
        const Words& more = counted_items(list, item);
        items.insert(items.end(), more.begin(), more.end());
      } else {
        items.emplace_back(trim(item, "\""));
      }
      if (items.size() > kMaxListItems) list.reject(fmt::format("it has more than {} items", kMaxListItems));
    }
    lists_[list.name] = std::move(items);
  }

  Condition compiled_condition(const Definition& owner, const std::string& text) {
    std::vector<const Definition*> inside{&owner};
    count_bytes(owner, text.size());
    Vocabulary names;
    names.macro = [&](const std::string& name) -> Parsed<std::string> {
      const Definition* macro = find("macro", name);
      const bool comes_later = macro && inside.back()->kind == "macro" && macro->defined_at > inside.back()->changed_at;
      const char* advice = macro ? "it must be defined first"
                                 : "kubeloop's falco_rules.yaml has only some of the macros that Falco comes with";
      if (!macro || comes_later) return std::unexpected(fmt::format("undefined macro '{}'; {}", name, advice));
      inside.push_back(macro);
      count_bytes(owner, text_at(macro->keys, "condition").size());
      return text_at(macro->keys, "condition");
    };
    names.leave_macro = [&] { inside.pop_back(); };
    names.items = [&](const std::string& item) {
      return lists_.contains(item) ? counted_items(owner, item) : Words{item};
    };
    names.warn = [&](const std::string& warning) { warn(inside.back()->said(warning)); };
    auto condition = parse_condition(text, names);
    if (!condition) inside.back()->reject(condition.error());
    return std::move(*condition);
  }

  Rule compiled_rule(const Definition& rule) {
    const std::string& source = text_at(rule.keys, "source");
    if (!source.empty() && source != "syscall") rule.reject("the source " + source + " is not simulated; syscall is");
    const auto priority = priority_named(text_at(rule.keys, "priority"));
    if (!priority) rule.reject(fmt::format("the priority must be one of {}", fmt::join(kPriorities, ", ")));
    auto output = parse_output(text_at(rule.keys, "output"));
    if (!output) rule.reject("in its output, " + output.error());
    if (text_at(rule.keys, "output").contains("%container.info"))
      warn(rule.said("%container.info is deprecated, and prints nothing; use %container.id and %container.name"));
    return {.name = rule.name,
            .description = std::string(trim(text_at(rule.keys, "desc"))),
            .condition = compiled_condition(rule, condition_with_exceptions(rule)),
            .output = std::move(*output),
            .priority = *priority,
            .tags = scalars_of(member_of(rule.keys, "tags")),
            .is_enabled = member_of(rule.keys, "enabled") != false};
  }

  std::vector<Definition> definitions_;
  std::map<std::string, Words> lists_;
  std::size_t entries_ = 0;
  std::size_t expanded_bytes_ = 0;
  RuleSet result_;
};

}  // namespace

std::optional<std::size_t> priority_named(std::string_view name) {
  const std::string wanted = to_lower(name) == "info" ? "informational" : to_lower(name);
  for (std::size_t i = 0; i < kPriorities.size(); ++i) {
    if (to_lower(kPriorities[i]) == wanted) return i;
  }
  return std::nullopt;
}

Words scalars_of(const nlohmann::json& value) {
  Words texts;
  for (const Json& one : value) texts.push_back(one.is_string() ? one.get<std::string>() : one.dump());
  return texts;
}

Parsed<RuleSet> read_rules(const std::vector<RulesFile>& files) {
  try {
    RulesReader reader;
    for (const RulesFile& file : files) reader.read(file);
    return reader.compiled();
  } catch (const RulesError& error) {
    return std::unexpected(error.message);
  }
}

}  // namespace kubeloop::kubelet_sim::falco
