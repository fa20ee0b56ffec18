// Sends a review within its timeout, and turns each answer that is no review into client-go's error.
#include "apiserver/admission/webhooks/review_client.hpp"

#include <fmt/format.h>

#include "apiserver/admission/webhooks/answer_fields.hpp"
#include "apiserver/request/webhook_target.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/status.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kNoPem = "unable to load root certificates: unable to parse bytes as PEM block";
constexpr const char* kBlanks = " \t\r\n";

// What does not begin like a JSON object is read as YAML.
Result<Json> parse_answer(const std::string& text) {
  auto refuse = [](const std::string& why) {
    return failure(api::plain_error("couldn't get version/kind; json parse error: " + why));
  };
  const auto first = text.find_first_not_of(kBlanks);
  if (first != text.npos && text[first] == '{') {
    auto answer = api::parse_json(text);
    if (!answer) return refuse(answer.error().message());
    return answer;
  }
  auto documents = api::parse_yaml(text, "yaml", api::RepeatedKeys::kUseLast);
  if (!documents) return failure(api::plain_error(documents.error().message()));
  if (documents->empty() || documents->front().value.is_null()) return Json::object();
  Json& answer = documents->front().value;
  if (answer.is_object()) return std::move(answer);
  return refuse(fmt::format(R"(json: cannot unmarshal {} into Go value of type struct {{ APIVersion string )"
                            R"("json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }})",
                            json_type_in_go(answer)));
}

// Source: NewGenericServerResponse in k8s.io/apimachinery/pkg/api/errors.
std::string message_of_code(int code, std::string_view content_type, std::string_view body) {
  constexpr std::size_t kMaxQuotedBytes = 2048;
  constexpr std::pair<int, const char*> kMessages[] = {
      {400, "the server rejected our request for an unknown reason"},
      {401, "the server has asked for the client to provide credentials"},
      {404, "the server could not find the requested resource"},
      {405, "the server does not allow this method on the requested resource"},
      {409, "the server reported a conflict"},
      {422, "the server rejected our request due to an error in our request"},
      {429, "the server has received too many requests and has asked us to try again later"},
      {503, "the server is currently unable to handle the request"},
      {504, "the server was unable to return a response in the time allotted, but may still be processing the request"},
  };
  for (const auto& [known, message] : kMessages) {
    if (code == known) return message;
  }
  std::string text = "unknown";
  if (content_type.empty() || content_type.starts_with("text/")) {
    text = trim(body.substr(0, kMaxQuotedBytes), kBlanks);
  }
  if (code == 406 && (text.empty() || text == "unknown")) {
    return "the server was unable to respond with a content type that the client supports";
  }
  if (code == 403 || code == 406 || code == 415) return text;
  if (code < 500)
    return fmt::format("the server responded with the status code {} but did not return more information", code);
  return fmt::format("an error on the server ({}) has prevented the request from succeeding", api::go_quoted(text));
}

// An answer that leaves out its apiVersion or kind is taken for the expected one.
Result<void> check_decodable(const Json& answer, const ReviewCall& call) {
  const auto expected = call.group + "/" + call.version;
  const auto& given_version = text_at(answer, "apiVersion");
  const auto& given_kind = text_at(answer, "kind");
  const auto& api_version = given_version.empty() ? expected : given_version;
  const auto& kind = given_kind.empty() ? call.kind : given_kind;
  if (api_version == expected && kind == call.kind) return {};
  if (kind == call.kind && (api_version == call.group + "/v1" || api_version == call.group + "/v1beta1")) {
    return failure(api::plain_error(fmt::format("converting ({}.{}) to ({}.{}): unknown conversion",
                                                api_version.substr(call.group.size() + 1), kind, call.version, kind)));
  }
  return failure(
      api::plain_error(fmt::format("no kind {} is registered for version {} in scheme \"pkg/runtime/scheme.go:111\"",
                                   api::go_quoted(kind), api::go_quoted(api_version))));
}

Result<Json> decode_answer(const ReviewCall& call, const http::Response& response, const std::string& text) {
  const auto type = response.headers.get("Content-Type");
  auto answer = parse_answer(text);
  const bool is_status = answer && text_at(*answer, "kind") == "Status";
  if (is_status && text_at(*answer, "status") != "Success")
    return failure(api::plain_error(text_at(*answer, "message")));
  if (response.code < 200 || response.code > 206) {
    return failure(api::plain_error(message_of_code(response.code, type, text)));
  }
  if (text.empty()) {
    return failure(api::plain_error(
        fmt::format("0-length response with status code: {} and content type: {}", response.code, type)));
  }
  if (!answer) return answer;
  if (auto ok = check_decodable(*answer, call); !ok) return std::unexpected(ok.error());
  return answer;
}

awaitable<Result<http::Response>> send_review(const HubPtr& hub, const ClientConfig& config,
                                              const http::AbsoluteUrl& url, http::Request request) {
  http::ClientTls tls;
  tls.ca_pem = config.ca_pem;
  if (config.url.empty()) return send_to_service(hub, config.service, std::move(tls), std::move(request));
  return send_to_url(hub, url, std::move(tls), std::move(request));
}

// Recurses as deep as the object is, which decoding has limited (api::kMaxJsonDepth).
void add_rough_size(const Json& value, std::size_t& bytes) {
  constexpr std::size_t kBytesOfEachValue = 16;
  bytes += kBytesOfEachValue;
  if (value.is_string()) bytes += value.get_ref<const std::string&>().size();
  if (value.is_binary()) bytes += value.get_binary().size();
  if (!value.is_structured()) return;
  for (const Json& part : value) {
    if (bytes > kLongWork) return;
    add_rough_size(part, bytes);
  }
}

}  // namespace

ClientConfig read_client_config(const Json& config) {
  const Json& service = member(config, "service");
  ClientConfig out;
  out.url = text_at(config, "url");
  out.service.namespace_ = text_at(service, "namespace");
  out.service.name = text_at(service, "name");
  if (service.contains("port")) out.service.port = static_cast<int>(number_at(service, "port"));
  out.path = text_at(service, "path");
  out.ca_pem = crypto::base64_decode(text_at(config, "caBundle")).value_or("");
  return out;
}

std::string first_review_version(const Json& versions) {
  for (const Json& version : versions) {
    if (version == "v1" || version == "v1beta1") return version.get<std::string>();
  }
  return "";
}

awaitable<Result<Json>> post_review(HubPtr hub, ReviewCall call) {
  const ClientConfig& config = call.config;
  // A simulated pod has no certificate, and no controller replaces the placeholder in its manifest.
  const bool has_no_pem = !config.ca_pem.empty() && !config.ca_pem.contains("-----BEGIN ");
  if (has_no_pem && !config.url.empty()) co_return failure(api::bad_request(kNoPem));
  const auto service_origin = fmt::format("https://{}:{}", config.service.host(), config.service.port);
  const auto url = http::parse_absolute_url(config.url.empty() ? service_origin + config.path : config.url);
  if (!url) co_return failure(url.error());
  const auto seconds = std::chrono::ceil<std::chrono::seconds>(call.timeout).count();
  const auto target = fmt::format("{}?timeout={}s", cleaned_webhook_target(url->target), seconds);
  const auto post = fmt::format("Post \"{}{}\": ", config.url.empty() ? service_origin : url->origin(), target);
  http::Request request("POST", target);
  request.headers.add("Content-Type", "application/json");
  request.headers.add("Accept", "application/json, */*");
  request.headers.add("User-Agent", "kube-apiserver-admission");
  request.body = std::move(call.body);
  auto sending = send_review(hub, config, *url, std::move(request));
  auto sent = co_await with_deadline(hub->env, call.timeout, std::move(sending));
  if (!sent) co_return failure(api::plain_error(post + "context deadline exceeded"));
  if (!*sent && sent->error().code() == 400) co_return failure(api::bad_request(kNoPem));
  if (!*sent) co_return failure(api::plain_error(post + sent->error().message()));
  const std::string text = (*sent)->text();
  auto decode = [&] { return decode_answer(call, **sent, text); };
  co_return co_await run_aside(hub->options.worker, text.size(), decode);
}

std::size_t rough_size(const Json* value) {
  std::size_t bytes = 0;
  if (value) add_rough_size(*value, bytes);
  return bytes;
}

}  // namespace kubeloop::apiserver
