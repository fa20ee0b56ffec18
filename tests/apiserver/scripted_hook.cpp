// Answers reviews as a script says.
#include "tests/apiserver/scripted_hook.hpp"

#include <algorithm>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kTrustingPem = "-----BEGIN CERTIFICATE-----\nhook\n";

Json nested_at(std::string_view path, Json value) {
  const auto names = split(path, '.');
  for (auto name = names.rbegin(); name != names.rend(); ++name) value = Json{{*name, std::move(value)}};
  return value;
}

Json converted_by_script(Json object, const std::string& api_version, const Json& how) {
  object["apiVersion"] = api_version;
  const Json& moves = member(how, "move");
  for (auto move = moves.begin(); move != moves.end(); ++move) {
    const Json value = pick_field(object, move.key());
    if (value.is_null()) continue;
    object.merge_patch(nested_at(move.key(), nullptr));
    object.merge_patch(nested_at(move->get<std::string>(), value));
  }
  if (how.contains("merge")) object.merge_patch(how["merge"]);
  return object;
}

Json scripted_review(const Json& review, const Json& way) {
  const Json& request = review["request"];
  Json response{{"uid", request["uid"]}};
  if (review["kind"] == "ConversionReview") {
    const std::string version = request["desiredAPIVersion"];
    const Json& how = member(member(way, "convert"), version.substr(version.find('/') + 1));
    response["result"]["status"] = "Success";
    for (const Json& object : request["objects"]) {
      response["convertedObjects"].push_back(converted_by_script(object, version, how));
    }
  } else {
    response["allowed"] = !way.contains("deny");
    if (!member(way, "deny").empty()) response["status"] = way["deny"];
    if (way.contains("warn")) response["warnings"] = way["warn"];
    if (way.contains("patch")) {
      response["patchType"] = "JSONPatch";
      response["patch"] = crypto::base64_encode(way["patch"].dump());
    }
  }
  Json answer{{"apiVersion", review["apiVersion"]}, {"kind", review["kind"]}, {"response", response}};
  if (way.contains("merge")) answer.merge_patch(way["merge"]);
  return answer;
}

Json scripted_way(const Json& ways, const Json& review) {
  for (const Json& way : ways.is_array() ? ways : Json::array({ways})) {
    const Json& wanted = member(way, "if");
    bool fits = way.is_object();
    for (auto it = wanted.begin(); it != wanted.end(); ++it) fits = fits && pick_field(review, it.key()) == *it;
    if (fits) return way;
  }
  return Json::object();
}

class ScriptedConnection final : public http::Transport {
 public:
  ScriptedConnection(ScriptedHook& hook, std::string problem) : hook_(hook), problem_(std::move(problem)) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    if (!problem_.empty()) co_return failure(503, "ServiceUnavailable", "the server cannot be reached: " + problem_);
    const auto parts = split(request.target, '?');
    const Json review = Json::parse(request.body);
    hook_.calls.push_back(Json{
        {"path", parts[0]}, {"query", parts[1]}, {"type", request.headers.get("Content-Type")}, {"review", review}});
    const Json way = scripted_way(member(hook_.script, parts[0]), review);
    const Duration delay = std::chrono::seconds(number_at(way, "delay"));
    co_await sleep_for(*hook_.env, delay);
    const std::string body = way.value("text", scripted_review(review, way).dump());
    co_return http::Response(way.value("code", 200), way.value("type", "application/json"), body);
  }

 private:
  ScriptedHook& hook_;
  std::string problem_;
};

}  // namespace

std::string ScriptedHook::trusting_bundle() {
  return crypto::base64_encode(kTrustingPem);
}

std::string ScriptedHook::other_bundle() {
  return crypto::base64_encode("-----BEGIN CERTIFICATE-----\nanother\n");
}

Result<std::shared_ptr<http::Transport>> ScriptedHook::open_url(const http::AbsoluteUrl& url,
                                                                const http::ClientTls& tls) {
  std::string problem;
  if (tls.ca_pem != kTrustingPem) problem = "certificate verify failed: self-signed certificate";
  if (url.address() != kHost) problem = "Connection refused";
  return std::make_shared<ScriptedConnection>(*this, problem);
}

Result<std::shared_ptr<http::Transport>> ScriptedHook::open_local(const HandedPort&, const http::ClientTls& tls) {
  server_name = tls.server_name;
  return std::make_shared<ScriptedConnection>(*this, "");
}

Json ScriptedHook::heard(const Json& fields) const {
  // Validating webhooks are called side by side, and how often a server converts is its own affair.
  auto is_validating = [](const Json& call) { return text_at(call, "path").starts_with("/v"); };
  std::vector<Json> ordered(calls.begin(), calls.end());
  for (auto row = ordered.begin(); row != ordered.end();) {
    row = std::find_if(row, ordered.end(), is_validating);
    const auto end = std::find_if_not(row, ordered.end(), is_validating);
    std::stable_sort(row, end, [](const Json& a, const Json& b) { return a["path"] < b["path"]; });
    row = end;
  }
  Json out = Json::array();
  bool has_conversion = false;
  for (const Json& call : ordered) {
    if (call["review"]["kind"] == "ConversionReview" && std::exchange(has_conversion, true)) continue;
    out.push_back(fields == true ? call : Json{{"path", call["path"]}});
    if (fields == true) continue;
    for (const std::string field : fields) out.back()[field] = pick_field(call["review"], field);
  }
  return out;
}

Json pick_field(const Json& value, std::string_view path) {
  if (path.starts_with('.')) path.remove_prefix(1);
  if (path.empty()) return value;
  const bool is_bracketed = path.starts_with('[');
  const auto end = std::min(path.find(is_bracketed ? ']' : '.'), path.size());
  const auto key = is_bracketed ? path.substr(1, end - 1) : path.substr(0, end);
  const auto rest = path.substr(is_bracketed ? end + 1 : end);
  if (!value.is_array()) return pick_field(member(value, key), rest);
  const auto equals = key.find('=');
  for (std::size_t i = 0; i < value.size(); ++i) {
    const bool is_meant = equals == key.npos
                              ? key == std::to_string(i)
                              : pick_field(value[i], key.substr(0, equals)) == std::string(key.substr(equals + 1));
    if (is_meant) return pick_field(value[i], rest);
  }
  return nullptr;
}

}  // namespace kubeloop::apiserver
