// Reads checks.yaml of a lab: the checks of scenarios, and those that only labs have.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "clusters/spec/cluster_view.hpp"
#include "features/labs/grading/health/health.hpp"
#include "features/labs/grading/health/side_effects.hpp"
#include "features/labs/grading/least_privilege.hpp"
#include "features/labs/lab.hpp"
#include "libs/os/shell/patterns.hpp"
#include "scenario-runner/checks/track.hpp"
#include "scenario-runner/language/expression.hpp"
#include "scenario-runner/language/parse_check.hpp"

namespace kubeloop::lab {
namespace {

using nlohmann::json;
using simulator::Fields;
using simulator::Source;

constexpr std::size_t kMaxLabChecks = 100, kMaxChoices = 10, kMaxComparedValues = 10, kMaxConditions = 10;

std::string scalar_text(const json& value) {
  return value.is_string() ? value.get<std::string>() : value.dump();
}

// Returns the one key of these that the mapping has; "" after reporting that it has none or several.
std::string only_key(Source& source, Fields& fields, const std::string& pointer, std::vector<std::string> keys) {
  const std::string all = fmt::format("{}", fmt::join(keys, ", "));
  std::erase_if(keys, [&](const std::string& key) { return !fields.get(key); });
  if (keys.size() == 1) return keys[0];
  source.fail("KL107", pointer, "exactly one of these keys is needed: " + all);
  return "";
}

void check_kind(Source& source, const std::string& pointer, const simulator::ObjectPath& object) {
  if (!simulator::find_resource(object)) source.fail("KL202", pointer, simulator::no_such_kind(object.kind));
}

ObjectChoice parse_one_object(Source& source, Fields& fields, const std::string& key) {
  const auto path = fields.object(key);
  if (path) check_kind(source, fields.pointer(key), *path);
  return {path.value_or(simulator::ObjectPath())};
}

ObjectChoice parse_choice(Source& source, Fields& fields, const std::string& pointer) {
  if (only_key(source, fields, pointer, {"object", "objects"}) != "objects")
    return parse_one_object(source, fields, "object");
  ObjectChoice choice{{fields.text("objects"), fields.text("namespace"), ""},
                      simulator::parse_selector(source, fields, "selector"),
                      parse_words(source, fields, "except")};
  source.bind_kind(choice.path, pointer);
  check_kind(source, fields.pointer("objects"), choice.path);
  return choice;
}

std::string parse_expression(Source& source, Fields& fields, const std::string& key) {
  if (!kubelet_sim::RegularExpression::parse(fields.text(key), true, false))
    source.fail(fields.pointer(key), "this is no valid regular expression");
  return fields.text(key);
}

// All of `answer` but `lacks`.
AnswerCheck parse_expected_answer(Source& source, Fields& fields, const std::string& pointer) {
  using enum AnswerCheck::Kind;
  const std::string file = fields.required_text("file");
  const std::vector<std::string> keys = {"equals", "matches", "set", "json", "values"};
  if (fields.has("lacks") && std::ranges::none_of(keys, [&fields](const auto& key) { return fields.has(key); }))
    return {file, kAny};
  const std::string key = only_key(source, fields, pointer, keys);
  if (key.empty()) return {};
  if (key == "equals") return {file, kEquals, scalar_text(*fields.get(key))};
  if (key == "set") return {file, kSet, parse_words(source, fields, key)};
  if (key == "json") return {file, kJson, *fields.get(key)};
  if (key == "matches") return {file, kMatches, parse_expression(source, fields, key)};
  Fields values(source, *fields.get(key), fields.pointer(key), "\"values\"");
  AnswerCheck answer{file, kValues, values.required_text("field"), parse_choice(source, values, fields.pointer(key))};
  values.finish();
  return answer;
}

AnswerCheck parse_answer(Source& source, Fields& fields, const std::string& pointer) {
  AnswerCheck answer = parse_expected_answer(source, fields, pointer);
  if (fields.has("lacks")) answer.lacks = parse_expression(source, fields, "lacks");
  return answer;
}

NodeCheck parse_node_check(Source& source, Fields& fields) {
  NodeCheck check{.node = fields.required_text("node"), .command = fields.required_text("run")};
  if (const json* equals = fields.get("equals")) check.equals = scalar_text(*equals);
  if (fields.has("matches")) check.matches = parse_expression(source, fields, "matches");
  return check;
}

AdmissionCheck parse_admission(Source& source, Fields& fields, bool is_admitted) {
  AdmissionCheck check;
  check.is_admitted = is_admitted;
  if (!is_admitted) check.message = fields.text("message");
  fields.require("object");
  const json* manifest = fields.get("object");
  if (!manifest) return check;
  check.manifest = *manifest;
  const std::string version = simulator::text_at(*manifest, {"apiVersion"});
  const bool is_version = !version.empty() && std::ranges::count(version, '/') <= 1 &&
                          version.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-/") == std::string::npos;
  if (!is_version || simulator::text_at(*manifest, {"kind"}).empty())
    source.fail(fields.pointer("object"), "\"object\" must be a manifest, with apiVersion and kind");
  return check;
}

SignInCheck parse_sign_in(Source& source, Fields& fields) {
  return {fields.required_text("kubeconfig"), fields.required_text("user"), parse_words(source, fields, "groups"),
          !fields.has("otherGroups") || fields.boolean("otherGroups"), fields.text("csr")};
}

decltype(LabCheck::what) parse_untouched(Source& source, Fields& fields, const std::string& pointer) {
  auto allowed = parse_words(source, fields, "allow");
  if (!fields.has("filesOn")) {
    return UntouchedCheck{parse_choice(source, fields, pointer), std::move(allowed),
                          !fields.has("additions") || fields.boolean("additions"), fields.boolean("always"),
                          !fields.has("annotations") || fields.boolean("annotations")};
  }
  NodeFilesCheck check{parse_words(source, fields, "filesOn"), std::move(allowed)};
  for (const auto& node : parse_words(source, fields, "except")) std::erase(check.nodes, node);
  return check;
}

ComparedValue parse_compared_value(Source& source, const json& value, const std::string& pointer) {
  using enum ComparedValue::Origin;
  Fields fields(source, value, pointer, "a variable of \"compare\"");
  const std::string key =
      only_key(source, fields, pointer, {"object", "objects", "file", "kustomize", "dockerfile", "corefile"});
  if (key.empty()) return {};
  ComparedValue compared;
  if (key == "corefile") {
    compared = {kCorefile, parse_one_object(source, fields, key)};
  } else if (key.starts_with("object")) {
    compared = {fields.boolean("atStart") ? kStart : kCluster, parse_choice(source, fields, pointer)};
  } else {
    compared.origin = key == "file" ? kFile : key == "kustomize" ? kKustomize : kDockerfile;
    compared.path = fields.required_text(key);
  }
  fields.finish();
  return compared;
}

CompareCheck parse_comparison(Source& source, Fields& fields) {
  const std::string text = fields.required_text("expr"), pointer = fields.pointer("with");
  fields.require("with");
  const json* with = fields.get("with");
  if (!with) return {};
  if (!with->is_object() || with->empty() || with->size() > kMaxComparedValues) {
    source.fail("KL103", pointer, fmt::format("\"with\" must be a mapping of 1 to {} variables", kMaxComparedValues));
    return {};
  }
  CompareCheck check;
  std::vector<std::string> names;
  for (const auto& [name, value] : with->items()) {
    names.push_back(name);
    check.values.push_back(parse_compared_value(source, value, (json::json_pointer(pointer) / name).to_string()));
  }
  using simulator::CheckExpression;
  const bool has_secrets = std::ranges::any_of(check.values, [](const ComparedValue& value) {
    const auto kind = simulator::find_resource(value.objects.path);
    return kind && kind->plural == "secrets";
  });
  const auto compiled = CheckExpression::compile(text, CheckExpression::Subject::kNamedValues, has_secrets, names);
  if (!compiled) source.fail(fields.pointer("expr"), compiled.error().message());
  check.expression = compiled.value_or(nullptr);
  return check;
}

Question parse_question(Source& source, Fields& fields, Rng& rng) {
  fields.require("wrong");
  Question question{0, fields.required_text("ask"), fields.required_text("right"),
                    parse_words(source, fields, "wrong")};
  auto& choices = question.choices;
  if (choices.size() >= kMaxChoices || std::ranges::count(choices, question.right) > 0) {
    source.fail(fields.pointer("wrong"),
                fmt::format("\"wrong\" lists fewer than {} choices, without the right one", kMaxChoices));
  }
  choices.push_back(question.right);
  rng.shuffle(choices);
  return question;
}

decltype(LabCheck::what) parse_history(Source& source, Fields& fields, const std::string& pointer) {
  const std::string key = only_key(source, fields, pointer, {"kept", "always", "never"});
  if (key.empty() || key == "kept") return KeptCheck{parse_one_object(source, fields, "kept")};
  Fields inner(source, *fields.get(key), fields.pointer(key), "a check");
  HistoryCheck history{simulator::parse_check(source, inner, fields.pointer(key), simulator::CheckTime::kSpan),
                       key == "always"};
  inner.finish();
  for (const auto* object : simulator::objects_named_by(history.check)) {
    if (!object->kind.empty()) check_kind(source, fields.pointer(key), *object);
  }
  if (history.check.is_sampled() || simulator::needs_history(history.check)) {
    source.fail(fields.pointer(key), "the history has only the states of objects, which do not answer this check");
  }
  return history;
}

// Reads what is checked, and what is said if it fails.
LabCheck parse_lab_condition(Source& source, Fields& fields, const std::string& pointer, Rng& rng) {
  LabCheck check{.say = fields.required_text("say"), .line = source.line(pointer)};
  std::string key;
  for (const char* own :
       {"answer", "question", "untouched", "history", "signsIn", "onNode", "admits", "refuses", "canOnly", "compare"}) {
    if (key.empty() && fields.get(own)) key = own;
  }
  const bool gives_nothing_away =
      key == "answer" || key == "question" || key == "untouched" || key == "history" || key == "signsIn";
  check.explains = fields.boolean("explain") || gives_nothing_away;
  if (key.empty()) {
    auto usual = simulator::parse_check(source, fields, pointer);
    usual.say.clear();
    check.what = std::move(usual);
  } else {
    const std::string at = fields.pointer(key);
    Fields inner(source, *fields.get(key), at, "\"" + key + "\"");
    if (key == "answer") check.what = parse_answer(source, inner, at);
    if (key == "question") check.what = parse_question(source, inner, rng);
    if (key == "untouched") check.what = parse_untouched(source, inner, at);
    if (key == "history") check.what = parse_history(source, inner, at);
    if (key == "onNode") check.what = parse_node_check(source, inner);
    if (key == "admits" || key == "refuses") check.what = parse_admission(source, inner, key == "admits");
    if (key == "canOnly") check.what = parse_privilege_check(source, inner, at);
    if (key == "signsIn") check.what = parse_sign_in(source, inner);
    if (key == "compare") check.what = parse_comparison(source, inner);
    inner.finish();
  }
  return check;
}

std::vector<LabCheck> parse_further_conditions(Source& source, Fields& check, Rng& rng) {
  const json* list = check.get("also");
  if (!list) return {};
  if (!list->is_array() || list->empty() || list->size() > kMaxConditions) {
    source.fail("KL103", check.pointer("also"),
                fmt::format("\"also\" must be a list of 1 to {} conditions", kMaxConditions));
    return {};
  }
  std::vector<LabCheck> conditions;
  for (const json& value : *list) {
    const std::string pointer = fmt::format("{}/{}", check.pointer("also"), conditions.size());
    Fields fields(source, value, pointer, "a check");
    conditions.push_back(parse_lab_condition(source, fields, pointer, rng));
    for (const char* key : {"question", "untouched", "history"}) {
      if (fields.has(key) || check.has(key))
        source.fail("KL103", pointer, fmt::format(R"("{}" must be a check of its own, without "also")", key));
    }
    fields.finish();
  }
  return conditions;
}

int parse_constraint_cost(Fields& fields) {
  return static_cast<int>(fields.integer("cost", 1, kMaxCheckPoints).value_or(0));
}

LabCheck parse_lab_check(Source& source, const json& value, const std::string& pointer, Rng& rng) {
  Fields fields(source, value, pointer, "a check");
  std::string name = fields.required_text("name");
  LabCheck check = parse_lab_condition(source, fields, pointer, rng);
  check.name = std::move(name);
  check.step = static_cast<std::size_t>(fields.integer("step", 1, kMaxSteps).value_or(1) - 1);
  check.cost = parse_constraint_cost(fields);
  if (check.cost > 0 || fields.has("untouched") || fields.has("history") || fields.has("brokenBy")) {
    check.broken_by = fields.text("brokenBy");
  } else {
    check.weight = static_cast<double>(fields.integer("points", 1, kMaxCheckPoints).value_or(1));
  }
  check.also = parse_further_conditions(source, fields, rng);
  fields.finish();
  return check;
}

// "KIND/NAMESPACE/NAME", or only a kind.
simulator::ObjectPath parse_exemption(Source& source, const std::string& pointer, const std::string& text,
                                      bool is_strict) {
  auto path = simulator::parse_object_path(text).value_or(simulator::ObjectPath{.kind = text});
  const auto kind = simulator::find_resource(path);
  std::vector<std::string_view> plurals;
  for (const auto& one : protected_kinds()) plurals.push_back(one.plural);
  if (is_strict) std::ranges::transform(configuration_kinds(), std::back_inserter(plurals), &api::Resource::plural);
  if (!kind || std::ranges::count(plurals, kind->plural) == 0) {
    source.fail("KL202", pointer,
                fmt::format("keepHealthy does not protect \"{}\": name one of {}, or an object of these kinds", text,
                            fmt::join(plurals, ", ")));
  }
  return path;
}

// `value` is that of the key keepHealthy, and not false.
LabCheck parse_health_constraint(Source& source, const json& value) {
  const std::string pointer = "/keepHealthy";
  HealthCheck health;
  int cost = 0;
  if (value.is_object()) {
    Fields fields(source, value, pointer, "\"keepHealthy\"");
    cost = parse_constraint_cost(fields);
    health.is_strict = fields.boolean("strict");
    for (const auto& text : parse_words(source, fields, "except"))
      health.except.push_back(parse_exemption(source, fields.pointer("except"), text, health.is_strict));
    health.is_about_restarts = fields.boolean("afterRestart");
    health.is_strict_on_nodes = fields.boolean("strictNodes");
    if (health.is_strict_on_nodes && !health.is_strict)
      source.fail("KL103", fields.pointer("strictNodes"), R"("strictNodes" needs "strict: true")");
    fields.finish();
  } else if (value != true) {
    source.fail("KL103", pointer,
                R"("keepHealthy" must be true, false, or a mapping with keys such as "except" and "strict")");
  }
  LabCheck check{"What worked at the start still works", "Something that worked at the start is broken.",
                 source.line(pointer)};
  check.explains = true;
  check.cost = cost;
  check.what = std::move(health);
  return check;
}

}  // namespace

std::vector<std::string> parse_words(Source& source, Fields& fields, const std::string& key) {
  const json* list = fields.get(key);
  std::vector<std::string> words;
  if (!list) return words;
  if (list->is_array() && !list->empty() && std::ranges::all_of(*list, &json::is_primitive)) {
    for (const auto& word : *list) words.push_back(scalar_text(word));
  } else {
    source.fail("KL103", fields.pointer(key),
                "\"" + key + "\" must be a list of texts or numbers; put a text with \": \" in quotes");
  }
  return words;
}

std::vector<LabCheck> parse_lab_checks(Source& source, Rng rng) {
  Fields root(source, source.document.value, "", "checks.yaml");
  const json* list = root.get("checks");
  const json* health = root.get("keepHealthy");
  root.finish();
  std::vector<LabCheck> checks;
  if (!list || !list->is_array() || list->empty() || list->size() > kMaxLabChecks) {
    source.fail("KL103", "/checks", fmt::format("\"checks\" must be a list of 1 to {} checks", kMaxLabChecks));
    return checks;
  }
  int questions = 0;
  for (const auto& value : *list) {
    checks.push_back(parse_lab_check(source, value, fmt::format("/checks/{}", checks.size()), rng));
    if (auto* question = std::get_if<Question>(&checks.back().what)) {
      question->number = ++questions;
      for (auto* text : {&checks.back().name, &checks.back().say})
        text->insert(0, fmt::format("Question {}: ", questions));
    }
  }
  if (health && *health != false) checks.push_back(parse_health_constraint(source, *health));
  if (std::ranges::all_of(checks, [](const LabCheck& check) { return check.weight == 0; })) {
    source.fail("KL310", "/checks", "no check gives points: untouched and history only void them");
  }
  return checks;
}

}  // namespace kubeloop::lab
