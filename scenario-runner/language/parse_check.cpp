// Parses checks, lists of named checks and files of kind Checks. parse_check_kinds.cpp parses the checks that are not
// about the state of objects.
#include "scenario-runner/language/parse_check.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "clusters/flow/confidential_inputs.hpp"
#include "libs/api/rollout_status.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/expression.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/loading.hpp"
#include "scenario-runner/language/match.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/language/object_template.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxChecks = 1000;

// {objects: pods, selector: app=web, count: 3}
void parse_counted(Source& source, Fields& fields, const std::string& pointer, Expectation& expected) {
  expected.object.kind = fields.required_text("objects");
  source.bind_kind(expected.object, pointer);
  expected.object.namespace_ = fields.text("namespace");
  if (expected.object.namespace_.empty()) expected.object.namespace_ = "default";
  expected.selector = parse_selector(source, fields, "selector");
  bool is_there = fields.has("count");
  expected.count = parse_count(source, fields, "count");
  if (!is_there && fields.has("expr")) expected.count = json{{"$gte", 0}};
  if (!is_there && !fields.has("expr")) source.fail("KL102", pointer, "\"objects\" needs \"count\"");
  if (!expected.count) expected.count = 0;  // already reported; later code relies on a count here
}

// unchanged: [metadata.uid, status.podIP]
void parse_unchanged(Source& source, Fields& fields, Expectation& expected) {
  const json* list = fields.get("unchanged");
  if (!list) return;
  std::string at = fields.pointer("unchanged");
  if (expected.count) source.fail("KL107", at, "\"unchanged\" requires \"object\"");
  if (!list->is_array() || list->empty()) return source.fail("KL103", at, "\"unchanged\" must be a list of fields");
  for (const auto& item : *list) {
    std::string field = item.is_string() ? item.get<std::string>() : "";
    auto path = parse_field_path(field);
    if (!path) return source.fail("KL100", at, "\"" + field + "\" is not a field: " + path.error().message());
    expected.unchanged.push_back(std::move(field));
  }
}

// Each key of `shows` must be a column of the kind.
void check_columns(Source& source, const std::string& pointer, const Expectation& expected) {
  auto columns = column_names(expected.object);
  const auto& custom = expected.object.custom;
  if (custom && source.definitions.is_open) return;  // its definition may have changed
  if (columns.empty() || !expected.shows->is_object()) return;
  for (const auto& [name, unused] : expected.shows->items()) {
    if (std::ranges::find(columns, name) != columns.end()) continue;
    std::string suggestion = did_you_mean(name, columns);
    if (suggestion.empty()) suggestion = fmt::format("its columns are {}", fmt::join(columns, ", "));
    source.fail_key("KL106", pointer + "/" + escape_pointer(name), "there is no column \"" + name + "\"", suggestion);
  }
}

void parse_expression(Source& source, Fields& fields, Expectation& expected) {
  if (!fields.has("expr")) return;
  const std::string text = fields.required_text("expr");
  if (text.empty()) return;
  using enum CheckExpression::Subject;
  const auto subject = expected.count && !fields.has("count") ? kAllObjects : kOneObject;
  const bool is_secret = find_served_kind(expected.object) == find_served_kind("secret");
  auto compiled = CheckExpression::compile(text, subject, is_secret);
  if (!compiled) return source.fail("KL112", fields.pointer("expr"), compiled.error().message());
  expected.expression = std::move(*compiled);
  if (subject == kAllObjects && (!expected.condition.empty() || expected.matches || expected.shows)) {
    source.fail_key("KL107", fields.pointer("expr"),
                    "without \"count\", \"expr\" is about all objects, and cannot be combined with condition, "
                    "matches or shows");
  }
}

void parse_rolled_out(Source& source, Fields& fields, Expectation& expected) {
  if (!fields.has("rolledOut")) return;
  expected.is_rolled_out = fields.boolean("rolledOut");
  const std::string at = fields.pointer("rolledOut");
  if (!expected.is_rolled_out) return source.fail("KL106", at, R"("rolledOut" can only be true)", "use a never step");
  if (expected.object.custom || !api::has_rollouts(view_key_of(expected.object).kind))
    source.fail_key("KL107", at, R"("rolledOut" goes with a Deployment, a DaemonSet or a StatefulSet)");
  if (expected.is_absent || (expected.expression && expected.expression->is_about_all()))
    source.fail_key("KL107", at, R"("rolledOut" cannot be combined with "absent", or with "expr" about all objects)");
}

Expectation parse_expectation(Source& source, Fields& fields, const std::string& pointer, CheckTime time) {
  Expectation expected;
  if (fields.has("objects")) {
    parse_counted(source, fields, pointer, expected);
  } else {
    if (auto object = fields.object("object")) expected.object = *object;
    for (const char* key : {"count", "selector", "namespace"}) {
      if (!fields.has(key)) continue;
      source.fail_key("KL107", fields.pointer(key), std::string("\"") + key + "\" requires \"objects\"",
                      "use \"objects\" with the kind to count, instead of \"object\"");
    }
  }
  parse_object_state(source, fields, pointer, expected);
  if (time == CheckTime::kSpan) parse_unchanged(source, fields, expected);
  return expected;
}

const std::vector<std::string>& check_keys() {
  static const std::vector<std::string> kCheckKeys = {
      "object",  "objects", "placement", "events",  "order", "noDowntime", "reachable",   "writes",
      "latency", "logs",    "exec-in",   "reaches", "can",   "cannot",     "controlLoops"};
  return kCheckKeys;
}

// The key that determines the kind of check; "object" when there is none, whose absence is reported later.
std::string find_check_key(Source& source, Fields& fields, const std::string& pointer) {
  std::string key;
  for (const auto& name : check_keys()) {
    if (!fields.has(name)) continue;
    if (!key.empty()) {
      source.fail("KL107", pointer, "\"" + key + "\" and \"" + name + "\" are two checks: write them separately");
    }
    if (key.empty()) key = name;
  }
  return key.empty() ? "object" : key;
}

// A file of checks is never searched for.
Result<CheckFile> checks_of_scenario(const std::string& path, std::string_view text) {
  auto scenario = parse_scenario(InputFile::named(path), text);
  if (!scenario) return std::unexpected(scenario.error());
  if (scenario->checks.empty()) return failure(400, "BadRequest", path + ": the scenario has no spec.checks");
  return CheckFile{scenario->name, scenario->description, std::move(scenario->checks)};
}

}  // namespace

std::string parse_selector(Source& source, Fields& fields, const std::string& key) {
  std::string text = fields.text(key);
  auto selector = api::parse_label_selector(text);
  if (!selector) source.fail("KL111", fields.pointer(key), selector.error().message());
  return text;
}

std::optional<json> parse_count(Source& source, Fields& fields, const std::string& key) {
  const json* value = fields.get(key);
  if (!value) return std::nullopt;
  std::string problem = check_count(*value);
  if (problem.empty()) return *value;
  source.fail(fields.pointer(key), "\"" + key + "\" " + problem);
  return std::nullopt;
}

void parse_object_state(Source& source, Fields& fields, const std::string& pointer, Expectation& expected) {
  expected.condition = fields.text("condition");
  if (const json* matches = fields.get("matches")) {
    expected.matches = *matches;
    if (!matches->is_object()) source.fail("KL103", fields.pointer("matches"), "\"matches\" must be a mapping");
    if (auto problem = check_pattern(*matches)) {
      source.fail(fields.pointer("matches") + problem->pointer, problem->message);
    }
  }
  if (const json* shows = fields.get("shows")) {
    expected.shows = *shows;
    if (!shows->is_object()) source.fail("KL103", fields.pointer("shows"), "\"shows\" must be a mapping");
    if (auto problem = check_pattern(*shows)) source.fail(fields.pointer("shows") + problem->pointer, problem->message);
    check_columns(source, fields.pointer("shows"), expected);
  }
  parse_expression(source, fields, expected);
  if (!expected.count) expected.is_absent = fields.boolean("absent");
  parse_rolled_out(source, fields, expected);
  const json* event = expected.count ? nullptr : fields.get("event");
  if (event) {
    Fields inner(source, *event, fields.pointer("event"), "an event");
    expected.event_reason = inner.required_text("reason");
    expected.event_message = inner.text("message");
    expected.event_count = parse_count(source, inner, "count");
    inner.finish();
  }
  bool asks_more = !expected.condition.empty() || expected.matches || expected.shows || !expected.event_reason.empty();
  if (expected.is_absent && asks_more) {
    source.fail("KL107", pointer, "\"absent\" cannot be combined with condition, matches, shows or event");
  }
  if (expected.is_absent && expected.expression)
    source.fail("KL107", pointer, R"("absent" cannot be combined with "expr")");
}

Check parse_check(Source& source, Fields& fields, const std::string& pointer, CheckTime time) {
  Check check;
  check.say = fields.text("say");
  std::string key = find_check_key(source, fields, pointer);
  std::string at = fields.pointer(key);
  if (key == "object" || key == "objects") {
    check.what = parse_expectation(source, fields, pointer, time);
  } else if (key == "placement") {
    auto placement = parse_placement(source, *fields.get(key), at);
    placement.ignores_unscheduled = time == CheckTime::kSpan;
    check.what = std::move(placement);
  } else if (key == "events") {
    check.what = parse_events(source, *fields.get(key), at);
  } else if (key == "order") {
    if (time == CheckTime::kSpan) {
      source.fail(at, "an order can only be checked by wait, assert and eventually, and in spec.checks");
    }
    check.what = parse_order(source, *fields.get(key), at);
  } else if (key == "noDowntime") {
    check.what = parse_no_downtime(source, *fields.get(key), at);
  } else if (key == "reachable") {
    check.what = parse_reachable(source, *fields.get(key), at);
  } else if (key == "logs") {
    check.what = parse_logs(source, *fields.get(key), at);
  } else if (key == "exec-in") {
    check.what = parse_exec_in(source, *fields.get(key), at);
  } else if (key == "reaches") {
    check.what = parse_reaches(source, *fields.get(key), at);
  } else if (key == "can" || key == "cannot") {
    check.what = parse_access(source, *fields.get(key), at, key == "can");
  } else if (key == "controlLoops") {
    check.what = parse_control_loops(source, *fields.get(key), at);
  } else if (key == "writes") {
    check.what = parse_writes(source, *fields.get(key), at);
  } else {
    if (time == CheckTime::kSpan) {
      source.fail(at, "a latency can only be checked by wait, assert and eventually, and in spec.checks");
    }
    check.what = parse_latency(source, *fields.get(key), at);
  }
  check.text = describe(check);
  return check;
}

std::vector<NamedCheck> parse_named_checks(Source& source, const json& list, const std::string& pointer) {
  std::vector<NamedCheck> checks;
  if (!list.is_array() || list.empty() || list.size() > kMaxChecks) {
    source.fail("KL103", pointer,
                fmt::format("\"checks\" must be a list with at least one check and at most {}", kMaxChecks));
    return checks;
  }
  std::set<std::string> names;
  for (std::size_t i = 0; i < list.size(); ++i) {
    std::string at = pointer + "/" + std::to_string(i);
    Fields fields(source, list[i], at, "a named check");
    NamedCheck named;
    const bool names_itself = !fields.has("name") && fields.has("controlLoops");
    if (!names_itself) named.name = fields.required_text("name");
    named.line = source.line(at);
    named.points = fields.number("points");
    if (named.points.value_or(0) < 0) source.fail("KL105", fields.pointer("points"), "\"points\" must not be negative");
    named.within = fields.duration("within");
    named.sustained = fields.duration("sustained");
    bool holds_too_long = named.sustained && named.within && *named.sustained > *named.within;
    if (holds_too_long) source.fail("KL105", fields.pointer("sustained"), "\"sustained\" is longer than \"within\"");
    named.check = parse_check(source, fields, at);
    if (names_itself) named.name = names.contains("controlLoops") ? named.check.text : "controlLoops";
    fields.finish();
    bool is_new = named.name.empty() || names.insert(named.name).second;
    if (!is_new) source.fail("KL313", fields.pointer("name"), "there are two checks named \"" + named.name + "\"");
    checks.push_back(std::move(named));
  }
  return checks;
}

CheckFile read_check_file(Source& source) {
  CheckFile file;
  Fields root(source, source.document.value, "", "a file of checks");
  if (root.required_text("apiVersion") != "kubeloop.dev/v1") {
    source.fail("KL106", "/apiVersion", "apiVersion must be kubeloop.dev/v1", "kubeloop.dev/v1");
  }
  if (root.required_text("kind") != "Checks") source.fail("KL106", "/kind", "kind must be Checks or Scenario");
  static const json kEmpty = json::object();
  root.require("metadata");
  root.require("spec");
  const json* metadata = root.get("metadata");
  Fields meta(source, metadata ? *metadata : kEmpty, "/metadata", "the metadata of checks");
  file.name = meta.required_text("name");
  file.description = meta.text("description");
  meta.finish();
  const json* body = root.get("spec");
  Fields spec(source, body ? *body : kEmpty, "/spec", "the spec of checks");
  spec.require("checks");
  if (const json* checks = spec.get("checks")) file.checks = parse_named_checks(source, *checks, "/spec/checks");
  spec.finish();
  root.finish();
  return file;
}

Result<CheckFile> parse_check_file(const std::string& path, std::string_view text) {
  auto documents = api::parse_yaml(text, path);
  if (!documents) return std::unexpected(documents.error());
  if (!documents->empty()) note_document(documents->front().value);
  if (documents->size() != 1)
    return failure(400, "BadRequest",
                   path + ": expected one Scenario or Checks document; to check manifests, use `kubeloop run`");
  const auto& document = (*documents)[0];
  bool is_scenario = document.value.is_object() && document.value.value("kind", json()) == "Scenario";
  if (is_scenario) return checks_of_scenario(path, text);
  Source source(path, document);
  CheckFile file = read_check_file(source);
  if (auto error = source.first_error()) return failure(*error);
  return file;
}

Result<CheckFile> load_check_file(const std::string& path) {
  auto text = read_input_file(path);
  if (!text) return std::unexpected(text.error());
  return parse_check_file(path, *text);
}

}  // namespace kubeloop::simulator
