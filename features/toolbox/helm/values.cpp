// Reads values from files and flags, and merges them with the defaults of a chart and its subcharts.
#include <algorithm>
#include <cmath>

#include "features/toolbox/helm/chart.hpp"
#include "features/toolbox/helm/versions.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/yaml_reader.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

std::vector<api::YamlDocument> yaml_documents(std::string_view text, const std::string& name) {
  auto reading = api::read_documents(text, api::YamlDialect::kGo);
  if (reading.error) give_up(fmt::format("YAML parse error on {}: {}", name, reading.error->go_text()));
  return std::move(reading.documents);
}

// Unlike a merge patch, it keeps nulls.
void override_values(Json& values, const Json& later) {
  if (!values.is_object() || !later.is_object()) return void(values = later);
  for (const auto& [name, value] : later.items()) override_values(values[name], value);
}

// Parses "a.b[0]=1,c={x,y}".
class Assignments {
 public:
  Assignments(Shell& shell, std::string flag, std::string_view text)
      : shell_(shell), flag_(std::move(flag)), rest_(text) {}

  void apply_to(Json& values) {
    if (flag_ == "set-json" && trim(rest_).starts_with('{')) return override_values(values, take_json());
    while (!rest_.empty()) {
      Json& target = take_key(values);
      target = take_value();
      take(',');
      values.erase("");  // Helm drops what has no name, such as ".Values.a=1"
    }
  }

 private:
  bool take(char sign) {
    const bool is_next = rest_.starts_with(sign);
    rest_.remove_prefix(is_next ? 1 : 0);
    return is_next;
  }

  std::string take_until(std::string_view ends) {
    std::string text;
    for (; !rest_.empty() && !ends.contains(rest_[0]); rest_.remove_prefix(1)) {
      if (rest_[0] == '\\' && rest_.size() > 1 && flag_ != "set-literal") rest_.remove_prefix(1);
      text += rest_[0];
    }
    return text;
  }

  Json& take_key(Json& values) {
    constexpr int kMaxNesting = 30;
    constexpr std::size_t kMaxIndex = 65'536;
    Json* target = &values;
    std::string name;
    bool is_element = false;  // of a list; Helm replaces only those by a map
    for (int depth = 0; depth == 0 || !take('='); ++depth) {
      if (depth > kMaxNesting) give_up(fmt::format("value name nested level is greater than {}", kMaxNesting));
      if (depth == 0 || take('.')) {
        if (!target->is_object() && !target->is_null() && !is_element)
          give_up(fmt::format("unable to parse key: \"{}\" is not a map", name));
        is_element = false;
        if (!name.empty() && rest_.find_first_of(".=") == 0) give_up(fmt::format("key map \"{}\" has no value", name));
        name = take_until(".[=,");
        if (!target->is_object()) *target = Json::object();
        target = &(*target)[name];
        continue;
      }
      if (!take('[')) give_up(fmt::format("key \"{}\" has no value", name));
      const auto index = parse_number<std::size_t>(take_until("]"));
      if (!take(']') || !index || *index > kMaxIndex) give_up(fmt::format("an index must be from 0 to {}", kMaxIndex));
      shell_.use_memory(*index * sizeof(Json));
      if (!target->is_array()) *target = Json::array();
      target = &(*target)[*index];
      is_element = true;
    }
    return *target;
  }

  // It ends at the first comma outside of brackets and quotes.
  Json take_json() {
    std::size_t end = 0;
    int depth = 0;
    for (bool is_quoted = false; end < rest_.size() && (is_quoted || depth > 0 || rest_[end] != ','); ++end) {
      const char c = rest_[end];
      is_quoted ^= c == '"';
      if (c == '\\' && end + 1 < rest_.size()) ++end;
      if (!is_quoted) depth += int{c == '{' || c == '['} - int{c == '}' || c == ']'};
    }
    const auto value = api::parse_json(end == 0 ? "null" : rest_.substr(0, end));
    if (!value) give_up(value.error().message());
    rest_.remove_prefix(end);
    return with_float_numbers(*value);
  }

  Json take_value() {
    if (flag_ == "set-literal") return std::exchange(rest_, "");
    if (flag_ == "set-json") return take_json();
    if (!take('{')) return typed(take_until(","));
    Json list = Json::array();
    do {
      list.push_back(typed(take_until(",}")));
    } while (take(','));
    if (!take('}')) give_up("list must terminate with '}'");
    return list;
  }

  Json typed(const std::string& text) {
    if (flag_ == "set-string") return text;
    if (flag_ == "set-file") return kubectl::read_file(shell_, text);
    const std::string word = to_lower(text);
    if (word == "true" || word == "false" || word == "null" || word == "0") return Json::parse(word);
    const auto number = text.starts_with('0') ? std::nullopt : parse_go_integer(text);
    return number ? Json::parse(std::to_string(*number)) : Json(text);
  }

  Shell& shell_;
  std::string flag_;
  std::string_view rest_;
};

Json without_nulls(Json value) {
  if (!value.is_object()) return value;
  for (auto member = value.begin(); member != value.end();) {
    *member = without_nulls(std::move(*member));
    member = member->is_null() ? value.erase(member) : std::next(member);
  }
  return value;
}

// `values` are those of the chart that has the dependency.
bool is_enabled(const Json& dependency, const Json& values, const Json& tags) {
  const std::string conditions = text_at(dependency, "condition");
  for (const auto path : split(conditions, ',')) {
    if (const Json& value = json_at(values, trim(path)); value.is_boolean()) return value;
  }
  bool is_tagged_off = false;
  for (const Json& tag : member_of(dependency, "tags")) {
    const Json& value = member_of(tags, tag.get<std::string>());
    if (value == true) return true;
    is_tagged_off |= value == false;
  }
  return !is_tagged_off;
}

// Gives each dependency a subchart of its own, under its alias.
void name_subcharts(Chart& chart, std::size_t& count) {
  std::vector<Chart> named;
  std::vector<bool> is_used(chart.subcharts.size());
  for (const Json& dependency : member_of(chart.metadata, "dependencies")) {
    const std::string constraint = text_at(dependency, "version");
    const auto found = std::ranges::find_if(chart.subcharts, [&](const Chart& subchart) {
      bool fits = false;
      refusal_of([&] { fits = satisfies(text_at(subchart.metadata, "version"), constraint); });
      return fits && subchart.name() == text_at(dependency, "name");
    });
    if (found == chart.subcharts.end()) continue;
    if (++count > kMaxCharts) give_up(fmt::format("kubeloop: the chart has more than {} dependencies", kMaxCharts));
    is_used[static_cast<std::size_t>(found - chart.subcharts.begin())] = true;
    named.push_back(*found);
    named.back().metadata["name"] = dependency.value("alias", found->name());
  }
  for (std::size_t i = 0; i < is_used.size(); ++i) {
    if (!is_used[i]) named.push_back(chart.subcharts[i]);
  }
  chart.subcharts = std::move(named);
  for (Chart& subchart : chart.subcharts) name_subcharts(subchart, count);
}

void import_values(Json& imported, const Json& subchart_values, const Json& rule) {
  const std::string child = rule.is_string() ? "exports." + rule.get<std::string>() : text_at(rule, "child");
  Json table = json_at(subchart_values, child);
  if (!table.is_object()) return;
  const std::string parent = text_at(rule, "parent");
  auto names = split(parent, '.');
  if (names.size() > api::kMaxYamlDepth) give_up("kubeloop: a path of import-values is too long");
  for (; !names.empty(); names.pop_back()) {
    if (!names.back().empty()) table = Json{{names.back(), table}};
  }
  add_defaults(imported, table, true);
}

void choose_subcharts(Chart& chart, const Json& values, const Json& tags) {
  Json enabled = Json::array();
  for (Json dependency : member_of(chart.metadata, "dependencies")) {
    dependency["name"] = dependency.value("alias", text_at(dependency, "name"));
    dependency["enabled"] = is_enabled(dependency, values, tags);
    if (dependency["enabled"] == true) enabled.push_back(dependency);
    std::erase_if(chart.subcharts, [&](const Chart& subchart) {
      return dependency["enabled"] == false && dependency["name"] == subchart.name();
    });
  }
  for (Chart& subchart : chart.subcharts) choose_subcharts(subchart, member_of(values, subchart.name()), tags);
  chart.metadata.erase("dependencies");
  if (enabled.empty()) return;
  chart.metadata["dependencies"] = enabled;
  chart.values = computed_values(chart, Json::object(), true);
  Json imported = Json::object();
  for (const Json& dependency : enabled) {
    for (const Json& rule : member_of(dependency, "import-values"))
      import_values(imported, member_of(chart.values, text_at(dependency, "name")), rule);
  }
  add_defaults(chart.values, imported, true);
}

}  // namespace

Json parse_yaml_value(std::string_view text, const std::string& name) {
  auto documents = yaml_documents(text, name);
  return documents.empty() ? Json() : std::move(documents[0].value);
}

Json parse_values(std::string_view text, const std::string& name) {
  Json values = Json::object();
  for (const auto& document : yaml_documents(text, name)) {
    if (!document.value.is_object() && !document.value.is_null()) give_up(name + " must hold a map of values");
    if (document.value.is_object()) override_values(values, document.value);
  }
  return with_float_numbers(std::move(values));
}

Json with_float_numbers(Json value) {
  if (!value.is_structured()) return value.is_number() ? Json(value.get<double>()) : value;
  for (Json& part : value) part = with_float_numbers(std::move(part));
  return value;
}

Json with_whole_numbers(Json value) {
  constexpr double kLargest = 9e18;
  if (value.is_number_float() && std::abs(value.get<double>()) < kLargest && value == std::trunc(value.get<double>()))
    return value.get<std::int64_t>();
  if (!value.is_structured()) return value;
  for (Json& part : value) part = with_whole_numbers(std::move(part));
  return value;
}

Json values_of_flags(Shell& shell, const Flags& flags) {
  Json values = Json::object();
  for (const auto& list : flags.all("values")) {
    for (const auto file : split(list, ',')) {
      const std::string path(file);
      if (path.contains("://")) give_up("kubeloop: values from a URL are not simulated; download them with curl");
      override_values(values, parse_values(kubectl::read_file(shell, path), path));
    }
  }
  for (const char* flag : {"set-json", "set", "set-string", "set-file", "set-literal"}) {
    for (const auto& text : flags.all(flag)) {
      const auto refusal = refusal_of([&] { Assignments(shell, flag, text).apply_to(values); });
      if (refusal) give_up(fmt::format("failed parsing --{} data: {}", flag, refusal->message));
    }
  }
  return values;
}

void add_defaults(Json& values, const Json& defaults, bool keeps_nulls) {
  if (!values.is_object() || !defaults.is_object()) return;
  for (const auto& [name, value] : defaults.items()) {
    if (!values.contains(name)) {
      values[name] = value;
    } else if (values[name].is_null() && !value.is_null() && !keeps_nulls) {
      values.erase(name);
    } else {
      add_defaults(values[name], value, keeps_nulls);
    }
  }
}

Json computed_values(const Chart& chart, Json values, bool keeps_nulls) {
  for (const auto& [name, value] : chart.values.items()) {
    // As in Helm 4.2, a subchart only gets the nulls that remove its defaults if it is given values too.
    const bool keeps = keeps_nulls || std::ranges::count(chart.subcharts, name, &Chart::name) > 0;
    if (!values.contains(name)) {
      if (keeps_nulls || !value.is_null()) values[name] = keeps_nulls ? value : without_nulls(value);
    } else if (values[name].is_null() && !keeps_nulls) {
      values.erase(name);
    } else {
      add_defaults(values[name], keeps ? value : without_nulls(value), keeps);
    }
  }
  for (const Chart& subchart : chart.subcharts) {
    Json own = values.value(subchart.name(), Json::object());
    if (!own.is_object()) give_up(fmt::format("type mismatch on {}: its values must be a map", subchart.name()));
    Json global = member_of(values, "global").is_object() ? values["global"] : Json::object();
    add_defaults(global, member_of(own, "global"), true);
    own["global"] = std::move(global);
    values[subchart.name()] = computed_values(subchart, std::move(own), keeps_nulls);
  }
  return values;
}

void resolve_dependencies(Chart& chart, const Json& values) {
  std::size_t count = 0;
  name_subcharts(chart, count);
  const Json all = computed_values(chart, values);
  choose_subcharts(chart, all, member_of(all, "tags"));
}

}  // namespace kubeloop::kubelet_sim::helm
