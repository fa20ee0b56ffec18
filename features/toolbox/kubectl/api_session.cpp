// Sends requests to the API server, and words their errors as kubectl does.
#include "features/toolbox/kubectl/api_session.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "kubelet-sim/programs/clients/certificate_check.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml_reader.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr std::size_t kTreeBytesPerByte = 4;  // what a parsed document costs, in memory and in time
constexpr std::size_t kParsingScansPerByte = 200;

std::vector<Json> values_or_give_up(Shell& shell, api::YamlReading reading, const std::string& name) {
  if (reading.error) give_up(fmt::format("error parsing {}: {}", name, reading.error->text(name)));
  std::vector<Json> values;
  for (auto& one : reading.documents) {
    shell.use_memory(json_text(one.value).size() * kTreeBytesPerByte);  // aliases may have made it larger than the text
    values.push_back(std::move(one.value));
  }
  return values;
}

// Copying and printing a document recurse.
bool is_nested_too_deeply(std::string_view text) {
  int depth = 0;
  bool is_quoted = false;
  for (std::size_t i = 0; i < text.size() && depth <= 2 * api::kMaxYamlDepth; ++i) {
    if (text[i] == '\\') {
      ++i;
    } else if (text[i] == '"') {
      is_quoted = !is_quoted;
    } else if (!is_quoted) {
      depth += (text[i] == '{' || text[i] == '[') - (text[i] == '}' || text[i] == ']');
    }
  }
  return depth > 2 * api::kMaxYamlDepth;
}

Refusal refusal_from(const WebPage& page) {
  const Json status = is_nested_too_deeply(page.body) ? Json() : Json::parse(page.body, nullptr, false);
  std::string reason = text_at(status, "reason"), message = text_at(status, "message");
  if (message.empty() && page.code == 404) {
    reason = "NotFound";
    message = "the server could not find the requested resource";
  }
  if (message.empty()) message = page.status_line();
  if (page.code == 401) return {fmt::format("error: You must be logged in to the server ({})", message), 401, message};
  Words causes;
  for (const Json& cause : json_at(status, "details.causes"))
    causes.push_back(text_at(cause, "field") + ": " + text_at(cause, "message"));
  if (reason == "Invalid" && text_at(status, "details.kind").empty())
    return {"The request is invalid: " + (causes.empty() ? message : causes[0]), page.code, message};
  if (reason == "Invalid" && !causes.empty()) {
    return {fmt::format("The {} \"{}\" is invalid: {}{}", text_at(status, "details.kind"),
                        text_at(status, "details.name"), causes.size() > 1 ? "\n* " : "", fmt::join(causes, "\n* ")),
            page.code, message};
  }
  return {fmt::format("Error from server{}: {}", reason.empty() ? "" : " (" + reason + ")", message), page.code,
          message};
}

Refusal refusal_to_connect(const Dialed& dialed, const traffic::WebAddress& url) {
  std::string text = fmt::format("Unable to connect to the server: dial tcp {}: i/o timeout", url.authority());
  if (dialed.ip.empty()) {
    text = fmt::format("Unable to connect to the server: dial tcp: lookup {}: no such host", url.host);
  } else if (!dialed.is_timed_out()) {
    text = fmt::format("The connection to the server {} was refused - did you specify the right host or port?",
                       url.authority());
  }
  return {text, 0, text};
}

}  // namespace

std::string text_at(const Json& object, std::string_view path) {
  const Json& value = json_at(object, path);
  return value.is_string() ? value.get<std::string>() : "";
}

std::int64_t integer_at(const Json& object, std::string_view path) {
  const Json& value = json_at(object, path);
  return value.is_number_integer() ? value.get<std::int64_t>() : 0;
}

std::string json_text(const Json& value, int indent) {
  return value.dump(indent, ' ', false, Json::error_handler_t::replace);
}

std::string read_file(Shell& shell, const std::string& path) {
  const auto stream = path == "-" ? FileResult<StreamPointer>(shell.input()) : shell.open(path);
  if (!stream) give_up(fmt::format("open {}: {}", path, to_lower(stream.error())));
  std::string text = shell.read_all(**stream);
  if ((*stream)->is_unknown())
    give_up(fmt::format("kubeloop: the content of {} is not simulated", path == "-" ? "the input" : path));
  return text;
}

std::vector<Json> read_yaml(Shell& shell, std::string_view text, const std::string& name) {
  shell.scan(std::min(text.size(), api::kMaxYamlBytes) * kParsingScansPerByte);
  return values_or_give_up(shell, api::read_documents(text, api::YamlDialect::kGo), name);
}

std::vector<Json> read_manifests(Shell& shell, std::string_view text, const std::string& name) {
  shell.scan(text.size() * kParsingScansPerByte);
  return values_or_give_up(shell, api::read_manifest_text(text), name);
}

std::optional<Refusal> refusal_of(const std::function<void()>& work) {
  try {
    work();
    return std::nullopt;
  } catch (const Refusal& refusal) {
    return refusal;
  } catch (const Json::exception& error) {  // a manifest has a value of another type than its field
    const std::string message = std::string("the object is malformed: ") + error.what();
    return Refusal{"error: " + message, 0, message};
  }
}

ApiSession::ApiSession(Shell& shell, ApiAccess access)
    : own_namespace(access.namespace_), shell_(shell), access_(std::move(access)) {}

ApiSession::ApiSession(Shell& shell, const Flags& flags) : ApiSession(shell, access_by_flags(shell, flags)) {
  if (flags.value("request-timeout") != "0") timeout_ = flags.duration("request-timeout", 0s);
  if (flags.has("as")) impersonation_.emplace_back("Impersonate-User", flags.value("as"));
  for (const auto& group : flags.all("as-group")) impersonation_.emplace_back("Impersonate-Group", group);
}

std::string ApiSession::send(const std::string& method, const std::string& target, std::string body, Words headers) {
  if (access_.token.empty() && access_.certificate.empty() && access_.has_other_credentials)
    give_up("kubeloop: of the credentials in a kubeconfig, only tokens and client certificates are simulated");
  auto url = traffic::WebAddress::parse(access_.server);
  if (url.scheme.empty()) url.scheme = "https";
  url.target = target;
  const Duration limit = timeout_ > 0s ? timeout_ : 3min;
  auto dialed = dial(shell_, url.host, url.port_or_default().value_or(0), std::min<Duration>(limit, 30s));
  if (!dialed.connection) {
    auto refusal = refusal_to_connect(dialed, url);
    if (!shell_.container().network->pod.empty()) fail_by_rule(shell_, "", dialed.error.rule);
    throw Refusal(std::move(refusal));
  }
  const bool verifies = url.scheme == "https" && !access_.trusts_any_server;
  if (const std::string error = verifies ? api_certificate_error(shell_, access_.ca) : ""; !error.empty()) {
    const std::string text = "tls: failed to verify certificate: " + error;
    throw Refusal{"Unable to connect to the server: " + text, 0, text};
  }
  headers.insert(headers.begin(), {"Content-Type: application/json", "Accept: application/json, */*",
                                   fmt::format("User-Agent: {}/v1.35.0", base_name(shell_.process().line.at(0)))});
  if (!access_.token.empty()) headers.push_back("Authorization: Bearer " + access_.token);
  auto request = client_request(method, url, headers, std::move(body));
  for (const auto& [name, value] : impersonation_) request.headers.add(name, value);
  if (url.scheme == "https" && !access_.certificate.empty()) {
    const auto shown = show_client_certificate(shell_, request, access_.certificate, access_.key);
    if (!shown) give_up(shown.error().message());
  }
  auto page = fetch_page(shell_, *dialed.connection, request, shell_.process().now() + limit);
  if (!page) throw Refusal{"Unable to connect to the server: " + page.error(), 0, page.error()};
  for (auto warning : page->headers.all("Warning")) {
    if (!warning.starts_with("299 - ")) continue;
    const Json text = warning[6] == '"' ? Json::parse(warning.substr(6), nullptr, false) : Json();
    if (text.is_string()) shell_.fail("Warning: " + text.get<std::string>());
  }
  if (page->code / 100 != 2) throw refusal_from(*page);
  return std::move(page->body);
}

Json ApiSession::parsed(const std::string& text) {
  shell_.use_memory(text.size() * kTreeBytesPerByte);
  Json value = is_nested_too_deeply(text) ? Json() : Json::parse(text, nullptr, false);
  if (!value.is_structured()) give_up("the answer of the server is no JSON object");
  return value;
}

Json ApiSession::get(const std::string& target, const std::string& accept) {
  return parsed(send("GET", target, "", {"Accept: " + accept}));
}

Json ApiSession::find(const std::string& target) {
  Json object;
  const auto refusal = refusal_of([&] { object = get(target); });
  if (refusal && refusal->code != 404) throw Refusal(*refusal);
  return object;
}

Json ApiSession::write(const std::string& method, const std::string& target, const Json& body) {
  return parsed(send(method, target, json_text(body)));
}

Json ApiSession::patch(const std::string& target, const std::string& type, const Json& body) {
  const auto header = fmt::format("Content-Type: application/{}-patch+{}", type, type == "apply" ? "yaml" : "json");
  return parsed(send("PATCH", target, json_text(body), {header}));
}

}  // namespace kubeloop::kubelet_sim::kubectl
