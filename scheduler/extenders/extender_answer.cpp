// Parses what an extender has answered, as Go's decoder would: the case of a member's name does not matter, null is an
// empty value, and any other value of the wrong type is an error.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "libs/api/field_error.hpp"
#include "libs/base/text.hpp"
#include "scheduler/extenders/extender_client.hpp"

namespace kubeloop::scheduler {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxExtenderText = 500;  // of a reason or an error, which ends up in the pod's status
constexpr std::size_t kMaxNonsenseShown = 40;
constexpr std::ptrdiff_t kMaxAnswerBrackets = 4'000'000;  // each takes about 100 bytes when parsed

class AnswerReader {
 public:
  explicit AnswerReader(const ExtenderCall& call) : call_(call) {}

  Result<ExtenderAnswer> read(const json& body) {
    if (call_.verb == ExtenderCall::Verb::kPrioritize) {
      read_scores(body);
    } else if (auto error = text(member(body, "error")); !error.empty()) {
      return failure(502, "", std::move(error));
    }
    if (call_.verb == ExtenderCall::Verb::kFilter) read_filtered(body);
    if (call_.verb == ExtenderCall::Verb::kPreempt) read_victims(body);
    if (problem_.empty()) return std::move(answer_);
    return failure(502, "", fmt::format("extender \"{}\" {}", call_.extender->urlPrefix, problem_));
  }

 private:
  void read_filtered(const json& body) {
    const json& names = list(member(body, "nodenames"));
    if (call_.extender->nodeCacheCapable && !names.is_null()) {
      for (const auto& name : names) answer_.passed.insert(text(name));
    } else {
      for (const auto& node : list(member(member(body, "nodes"), "items"))) {
        answer_.passed.insert(text(member(member(node, "metadata"), "name")));
      }
    }
    const std::set<std::string> asked(call_.nodes.begin(), call_.nodes.end());
    for (const auto& name : answer_.passed) {
      if (asked.contains(name)) continue;
      refuse(fmt::format("claims a filtered node \"{}\" which is not found in the input node list", name));
    }
    answer_.refused = reasons(member(body, "failednodes"));
    answer_.unresolvable = reasons(member(body, "failedandunresolvablenodes"));
  }

  void read_scores(const json& body) {
    for (const auto& entry : list(body)) answer_.scores[text(member(entry, "host"))] = number(member(entry, "score"));
  }

  void read_victims(const json& body) {
    for (const auto& [node, given] : object(member(body, "nodenametometavictims")).items()) {
      auto& victims = answer_.victims[node];
      victims.budget_violations = number(member(given, "numpdbviolations"));
      for (const auto& pod : list(member(given, "pods"))) victims.uids.push_back(text(member(pod, "uid")));
    }
  }

  api::StringMap reasons(const json& value) {
    api::StringMap by_node;
    for (const auto& [node, reason] : object(value).items()) by_node[node] = text(reason);
    return by_node;
  }

  const json& member(const json& value, std::string_view lower_name) {
    for (const auto& item : object(value).items()) {
      if (to_lower(item.key()) == lower_name) return item.value();
    }
    return null_;
  }
  const json& object(const json& value) { return checked(value, value.is_object(), "an object"); }
  const json& list(const json& value) { return checked(value, value.is_array(), "an array"); }

  std::string text(const json& value) {
    if (checked(value, value.is_string(), "a string").is_null()) return "";
    auto line = value.get_ref<const std::string&>().substr(0, kMaxExtenderText);
    std::ranges::replace_if(line, [](unsigned char c) { return c < ' '; }, ' ');
    return line;
  }

  std::int64_t number(const json& value) {
    const bool is_right = value.is_number_integer() && std::abs(value.get<double>()) <= kMaxExtenderScore;
    return checked(value, is_right, "a small whole number").is_null() ? 0 : value.get<std::int64_t>();
  }

  // Null instead of a wrong value.
  const json& checked(const json& value, bool is_right, std::string_view wanted) {
    if (!is_right && !value.is_null())
      refuse(fmt::format("answers with a JSON {} where {} belongs", value.type_name(), wanted));
    return is_right ? value : null_;
  }

  void refuse(std::string problem) {
    if (problem_.empty()) problem_ = std::move(problem);
  }

  const ExtenderCall& call_;
  const json null_;
  ExtenderAnswer answer_;
  std::string problem_;
};

}  // namespace

Result<ExtenderAnswer> parse_extender_answer(const ExtenderCall& call, std::string_view text) {
  if (std::ranges::count(text, '[') + std::ranges::count(text, '{') > kMaxAnswerBrackets) {
    return failure(502, "",
                   fmt::format("extender \"{}\" answers with too many arrays and objects", call.extender->urlPrefix));
  }
  const json body = json::parse(text, nullptr, false);
  if (!body.is_discarded()) return AnswerReader(call).read(body);
  return failure(502, "",
                 fmt::format("extender \"{}\" does not answer with JSON, but with {}", call.extender->urlPrefix,
                             api::go_quoted(text.substr(0, kMaxNonsenseShown))));
}

}  // namespace kubeloop::scheduler
