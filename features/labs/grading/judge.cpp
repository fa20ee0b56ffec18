// Compares a learner's answers and cluster with what a lab expects, and adds up the points.
#include "features/labs/grading/judge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "features/labs/grading/dockerfile.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"
#include "scenario-runner/checks/track.hpp"
#include "scenario-runner/language/expression.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/language/pattern.hpp"

namespace kubeloop::lab {
namespace {

using nlohmann::json;
using simulator::ClusterView;

// Without empty lines, and without space around the others.
std::string trimmed_lines(std::string_view text) {
  std::string result;
  for (auto line : split(text, '\n')) {
    line = trim(line);
    if (!line.empty()) result.append(result.empty() ? "" : "\n").append(line);
  }
  return result;
}

bool has_match(const std::string& expression, const std::string& text) {
  const auto parsed = kubelet_sim::RegularExpression::parse(expression, true, false);
  return parsed && parsed->matches(text);
}

std::set<std::string> word_set(std::string text) {
  std::ranges::replace_if(text, [](char c) { return is_space(c) || c == ','; }, ' ');
  std::set<std::string> words;
  for (auto word : split(text, ' ')) words.emplace(word);
  words.erase("");
  return words;
}

// Each value of the document by its path: "spec.containers.0.image".
void add_leaves(const json& value, const std::string& path, std::map<std::string, json>& leaves) {
  // An empty rule or selector means "all". Other empty objects come and go with the client.
  if (value.is_primitive() ||
      (value.empty() && !path.empty() && (is_digit(path.back()) || path.ends_with("Selector")))) {
    if (!value.is_null()) leaves[path] = value;
    return;
  }
  for (const auto& entry : value.items())
    add_leaves(entry.value(), (path.empty() ? "" : path + ".") + entry.key(), leaves);
}

// What people set, apart from the allowed fields.
std::map<std::string, json> settings_of(const json& object, const UntouchedCheck& check) {
  json own = object;
  for (const char* key : {"apiVersion", "kind", "status", "metadata"}) own.erase(key);
  if (const auto* labels = simulator::at(object, {"metadata", "labels"})) own["metadata"]["labels"] = *labels;
  std::map<std::string, json> leaves;
  add_leaves(own, "", leaves);
  const json* annotations = simulator::at(object, {"metadata", "annotations"});
  if (annotations && !check.allows_annotating) add_leaves(*annotations, "metadata.annotations", leaves);
  leaves.erase("metadata.annotations.kubectl.kubernetes.io/last-applied-configuration");
  // The controller manager of the running lab replaces the CA of the setup.
  if (simulator::text_at(object, {"metadata", "name"}) == "kube-root-ca.crt") leaves.erase("data.ca.crt");
  std::erase_if(leaves, [&](const auto& leaf) {
    const auto covers_it = [&](const auto& path) { return (leaf.first + ".").starts_with(path + "."); };
    return leaf.first.ends_with("kubectl.kubernetes.io/restartedAt") ||
           leaf.first.starts_with("metadata.annotations.kubeloop.dev/") ||
           std::ranges::any_of(check.allowed, covers_it);
  });
  return leaves;
}

std::vector<const json*> chosen_objects(const ObjectChoice& choice, const ClusterView& view) {
  const auto resource = simulator::find_resource(choice.path);
  const auto selector = simulator::selector_of(choice.selector);
  std::vector<const json*> chosen;
  for (const auto& [key, object] : view.objects(simulator::view_name_of(*resource))) {
    const std::string name = simulator::text_at(object, {"metadata", "name"});
    const bool is_named =
        (choice.path.name.empty() || choice.path.name == name) && std::ranges::count(choice.except, name) == 0;
    if (is_named &&
        simulator::is_selected(object, simulator::namespace_or_default(*resource, choice.path.namespace_), selector))
      chosen.push_back(&object);
  }
  return chosen;
}

// The first problem that `compare` finds between a chosen object at the start and now, after the object's name.
std::string compare_objects(const ObjectChoice& choice, const ClusterView& start, const ClusterView& now,
                            const std::function<std::string(const json&, const json&)>& compare) {
  const auto resource = simulator::find_resource(choice.path);
  const auto chosen = chosen_objects(choice, start);
  if (chosen.empty()) return "the setup of the lab makes no such " + std::string(resource->kind);
  for (const json* before : chosen) {
    const json* after = now.find(simulator::view_name_of(*resource), simulator::key_of(*before));
    const bool is_deleted = !after || simulator::is_terminating(*after) != simulator::is_terminating(*before);
    const std::string problem = is_deleted ? "was deleted" : compare(*before, *after);
    if (!problem.empty()) return fmt::format("{} {} {}", resource->kind, simulator::key_of(*before), problem);
  }
  return "";
}

std::string changed_setting(const UntouchedCheck& check, const json& before, const json& after) {
  const auto old = settings_of(before, check), present = settings_of(after, check);
  const auto [left, right] = std::ranges::mismatch(old, present);
  if (left == old.end() && right == present.end()) return "";
  return "has changed at " +
         (right == present.end() || (left != old.end() && left->first < right->first) ? left : right)->first;
}

// Kubernetes adds and removes these by itself, for example while a kubelet restarts.
json without_automatic_taints(json object) {
  const json* taints = simulator::at(object, {"spec", "taints"});
  if (!taints || !taints->is_array()) return object;
  std::erase_if(object["spec"]["taints"].get_ref<json::array_t&>(),
                [](const json& one) { return simulator::text_at(one, {"key"}).starts_with("node.kubernetes.io/"); });
  return object;
}

std::string added_object(const ObjectChoice& choice, const ClusterView& start, const ClusterView& now) {
  const auto resource = simulator::find_resource(choice.path);
  for (const json* object : chosen_objects(choice, now)) {
    const std::string key = simulator::key_of(*object);
    if (!start.find(simulator::view_name_of(*resource), key) && !simulator::is_terminating(*object))
      return fmt::format("{} {} was added", resource->kind, key);
  }
  return "";
}

// As the API server names a client certificate in a user's `extra`.
std::string credential_id_of_request(const json& request) {
  const std::string pem = crypto::base64_decode(simulator::text_at(request, {"status", "certificate"})).value_or("");
  const auto begin = pem.find('\n'), end = pem.find("-----END");
  if (begin >= end || end == std::string::npos) return "";
  return "X509SHA256=" + crypto::sha256_hex(crypto::base64_decode(pem.substr(begin, end - begin)).value_or(""));
}

std::string set_problem(const AnswerCheck& check, const std::string& text, const ClusterView& start) {
  json values = check.kind == AnswerCheck::Kind::kSet ? check.expected : json::array();
  for (const json* object : values.empty() ? chosen_objects(check.objects, start) : std::vector<const json*>()) {
    std::map<std::string, json> leaves;
    add_leaves(*object, "", leaves);
    if (auto found = leaves.find(check.expected); found != leaves.end()) values.push_back(found->second);
  }
  std::set<std::string> missing;
  for (const auto& value : values) missing.merge(word_set(value.is_string() ? value.get<std::string>() : value.dump()));
  for (const auto& word : word_set(text)) {
    if (missing.erase(word) == 0)
      return fmt::format("{} does not belong in {}", simulator::quoted_end(word), check.file);
  }
  return missing.empty() ? "" : fmt::format("{} lacks {} of the entries", check.file, missing.size());
}

}  // namespace

std::string answer_problem(const AnswerCheck& check, std::string text, const ClusterView& start) {
  using enum AnswerCheck::Kind;
  text = trimmed_lines(std::string_view(text).substr(text.starts_with("\xEF\xBB\xBF") ? 3 : 0));
  if (text.empty()) return check.file + " is empty";
  if (!check.lacks.empty() && has_match(check.lacks, text)) return check.file + " has something that must not be in it";
  if (check.kind == kAny) return "";
  if (check.kind == kSet || check.kind == kValues) return set_problem(check, text, start);
  const std::string found = check.file + " says " + simulator::quoted_end(text);
  if (check.kind == kEquals) return text == trimmed_lines(check.expected.get<std::string>()) ? "" : found;
  if (check.kind == kMatches) return has_match(check.expected, text) ? "" : found;
  const json parsed = json::parse(text, nullptr, false);
  return parsed.is_discarded() ? check.file + " is not JSON" : parsed == check.expected ? "" : found;
}

std::string node_problem(const NodeCheck& check, int exit_code, const std::string& out, const std::string& err) {
  const std::string text = trimmed_lines(out);
  if (exit_code != 0) {
    const std::string said = err.empty() ? text : trimmed_lines(err);
    return fmt::format("on {}, the command exits with code {}{}", check.node, exit_code,
                       said.empty() ? "" : ": " + simulator::quoted_end(said));
  }
  const bool fits =
      (!check.equals || text == trimmed_lines(*check.equals)) && (!check.matches || has_match(*check.matches, text));
  return fits ? "" : fmt::format("on {}, the command prints {}", check.node, simulator::quoted_end(text));
}

bool is_about_object(const Status& refusal) {
  return refusal.code() != 401 && refusal.code() != 429 && refusal.code() <= 500;
}

std::string admission_problem(const AdmissionCheck& check, const Result<std::string>& answer) {
  // The name is found to be taken only after admission.
  if (answer || answer.error().reason() == "AlreadyExists") return check.is_admitted ? "" : "the API server admits it";
  const Status& refusal = answer.error();
  const bool is_meant = !check.is_admitted && refusal.code() != 404 && refusal.message().contains(check.message);
  return is_meant ? "" : "the API server says: " + refusal.message();
}

std::string sign_in_problem(const SignInCheck& check, const json& user, const json* request) {
  if (auto name = simulator::text_at(user, {"username"}); name != check.user) return "it signs in as " + name;
  const json& groups = api::member_of(user, "groups");
  for (const auto& group : check.groups) {
    if (std::count(groups.begin(), groups.end(), group) == 0) return "the user is not in the group " + group;
  }
  const bool is_account = check.user.starts_with("system:serviceaccount:");
  for (const std::string group : groups) {
    const bool is_automatic =
        group == "system:authenticated" || (is_account && group.starts_with("system:serviceaccounts"));
    if (!check.allows_other_groups && !is_automatic && std::ranges::count(check.groups, group) == 0)
      return "the user is also in the group " + group;
  }
  if (check.request.empty()) return "";
  const json* used = simulator::at(user, {"extra", "authentication.kubernetes.io/credential-id"});
  if (request && used && *used == json::array({credential_id_of_request(*request)})) return "";
  return "it does not use the certificate of the CSR " + check.request;
}

Result<json> compared_objects(const ObjectChoice& choice, const ClusterView& view) {
  json list = json::array();
  for (const json* object : chosen_objects(choice, view)) list.push_back(*object);
  if (choice.path.name.empty()) return list;
  if (!list.empty()) return std::move(list[0]);
  return failure(404, "NotFound", fmt::format("there is no {} {}", choice.path.kind, choice.path.name));
}

Result<json> compared_documents(const ComparedValue& value, const std::string& text) {
  if (value.origin == ComparedValue::Origin::kDockerfile) return read_dockerfile(text);
  auto documents = api::parse_yaml(text, value.path);
  if (!documents) return failure(documents.error());
  json list = json::array();
  for (auto& document : *documents) list.push_back(std::move(document.value));
  return list;
}

std::string comparison_problem(const CompareCheck& check, const std::vector<json>& values) {
  try {
    return check.expression->problem_of_named(values);
  } catch (const simulator::CheckGivenUp& error) {
    return error.what();
  }
}

Result<std::string> find_choice(const Question& question, const std::string& said) {
  if (std::ranges::count(question.choices, said) > 0) return said;
  const auto plain = [](std::string_view text) { return to_lower(trim(text, " \t().")); };
  const std::string lower = plain(said);
  const auto& all = question.choices;
  std::vector<std::string> found;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const std::string letter(1, static_cast<char>('a' + i));
    if (lower == letter || lower == plain(all[i]) || lower == letter + ") " + plain(all[i])) return all[i];
    if (lower.size() > 1 && to_lower(all[i]).contains(lower)) found.push_back(all[i]);
  }
  if (found.size() == 1) return found[0];
  return failure(400, "BadRequest",
                 fmt::format("\"{}\" fits {} choices of question {}: give a letter from a to {}", said, found.size(),
                             question.number, static_cast<char>('a' + all.size() - 1)));
}

std::string untouched_problem(const UntouchedCheck& check, const ClusterView& start, const ClusterView& now) {
  if (!check.allows_additions) {
    std::string added = added_object(check.objects, start, now);
    if (!added.empty() || chosen_objects(check.objects, start).empty()) return added;
  }
  return compare_objects(check.objects, start, now, std::bind_front(changed_setting, std::cref(check)));
}

std::string history_problem(const UntouchedCheck& check, const ClusterView& start,
                            const std::vector<PastChange>& changes) {
  for (const PastChange& change : changes) {
    ClusterView before, after;
    if (const json* old = start.find(change.plural, simulator::key_of(change.object)))
      before.put(change.plural, without_automatic_taints(*old));
    if (!change.is_deletion) after.put(change.plural, without_automatic_taints(change.object));
    if (check.allows_additions && chosen_objects(check.objects, before).empty()) continue;
    const std::string problem = untouched_problem(check, before, after);
    if (!problem.empty()) return "at one moment, " + problem;
  }
  return "";
}

std::string kept_problem(const KeptCheck& check, const ClusterView& start, const ClusterView& now) {
  return compare_objects(check.object, start, now, [](const json& before, const json& after) {
    return simulator::text_at(before, {"metadata", "uid"}) == simulator::text_at(after, {"metadata", "uid"})
               ? ""
               : "was deleted and created again";
  });
}

std::string history_problem(const HistoryCheck& check, ClusterView view, std::vector<PastChange> changes) {
  std::ranges::sort(changes, {}, &PastChange::revision);
  const auto tracker = simulator::track(check.check);
  tracker->begin(view);
  for (auto next = changes.begin();; ++next) {
    const std::string problem = tracker->problem(view);
    if (simulator::is_undecided(problem)) return problem;
    if (problem.empty() != check.must_hold) return "at one moment, " + (problem.empty() ? check.check.text : problem);
    if (next == changes.end()) return "";
    const std::string key = simulator::key_of(next->object);
    const auto before = view.remove(next->plural, key);
    if (!next->is_deletion) view.put(next->plural, std::move(next->object));
    view.revision = next->revision;
    const json* after = view.find(next->plural, key);
    if (before || after) tracker->apply(view, {next->plural, key, before ? &*before : nullptr, after, next->revision});
  }
}

TaskResult score(const Lab& lab, const std::vector<std::string>& problems, int hints_taken) {
  TaskResult result{.id = lab.id, .title = lab.title, .max_points = lab.points, .hints = hints_taken};
  double all = 0, earned = 0;
  for (std::size_t i = 0; i < lab.checks.size(); ++i) {
    const LabCheck& check = lab.checks[i];
    const bool holds = problems[i].empty();
    result.checks.push_back(
        {check.name, holds, check.weight == 0, holds ? "" : check.say, check.explains ? problems[i] : ""});
    result.checks.back().cost = holds ? 0 : check.cost;
    all += check.weight;
    earned += holds ? check.weight : 0;
  }
  for (int i = 0; i < hints_taken && i < std::ssize(lab.hints); ++i)
    result.hint_cost += lab.hints[static_cast<std::size_t>(i)].cost;
  const double tenths = std::floor(earned * lab.points * 10 / all) - (result.hint_cost + result.constraint_cost()) * 10;
  result.points = result.is_void() ? 0 : std::max(tenths, 0.0) / 10;
  return result;
}

TaskResult score_found(const Lab& lab, const std::vector<Result<std::string>>& found, int hints_taken) {
  std::vector<std::string> problems;
  problems.reserve(found.size());
  for (std::size_t i = 0; i < found.size(); ++i) {
    const bool is_constraint = lab.checks[i].weight == 0;
    problems.push_back(found[i].value_or(found[i] || is_constraint ? "" : "not judged: " + found[i].error().message()));
  }
  // The API server may be down from the start, but a lab that keeps the cluster healthy is not solved without it.
  const bool is_otherwise_solved = std::ranges::all_of(problems, [](const std::string& one) { return one.empty(); });
  for (std::size_t i = 0; is_otherwise_solved && i < found.size(); ++i) {
    if (!found[i] && std::holds_alternative<HealthCheck>(lab.checks[i].what))
      problems[i] = "not judged: " + found[i].error().message();
  }
  TaskResult result = score(lab, problems, hints_taken);
  for (std::size_t i = 0; i < found.size(); ++i) {
    if (found[i] || !result.checks[i].is_constraint || !result.checks[i].holds) continue;
    result.checks[i].is_pending = true;
    result.checks[i].detail = "not judged: " + found[i].error().message();
  }
  return result;
}

}  // namespace kubeloop::lab
