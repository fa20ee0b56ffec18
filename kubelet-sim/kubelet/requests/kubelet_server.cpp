// Finds out who calls a kubelet, asks the API server whether they may, and routes the request. Follows the kubelet's
// server (v1.35), without its caches.
#include "kubelet-sim/kubelet/requests/kubelet_server.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "kubelet-sim/kubelet/node/node_context.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "kubelet-sim/runtime/control_plane.hpp"
#include "libs/api/container_requests.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/crypto/key_proof.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kNodeCallTime = 10s, kClientCertificateCost = 10ms;

// The subresources of a Node that open a path; any one will do. All other paths need "proxy".
constexpr std::pair<std::string_view, std::string_view> kKubeletSubresources[] = {{"/pods", "pods proxy"},
                                                                                  {"/runningpods", "pods proxy"},
                                                                                  {"/healthz", "healthz proxy"},
                                                                                  {"/configz", "configz proxy"},
                                                                                  {"/stats", "stats"},
                                                                                  {"/metrics", "metrics"},
                                                                                  {"/logs", "log"},
                                                                                  {"/checkpoint", "checkpoint"}};
constexpr std::string_view kDebuggingPaths[] = {"/run",           "/exec",        "/attach", "/portForward",
                                                "/containerLogs", "/runningpods", "/logs",   "/debug"};

// Shared by the process that waits and the coroutine, either of which may end first.
struct NodeCall {
  std::string method, path, body;
  std::optional<Result<std::string>> answer;
  WaitList answered;
};

awaitable<void> send_node_call(const Env* env, client::ApiClient client, std::shared_ptr<NodeCall> call) {
  auto request = client.raw(call->method, call->path, "application/json", call->body, client::Cause());
  call->answer = co_await with_deadline(*env, kNodeCallTime, std::move(request));
  call->answered.notify();
}

http::Response kubelet_text(int code, std::string text) {
  return {code, "text/plain; charset=utf-8", std::move(text)};
}

http::Response kubelet_has_no_page() {
  return kubelet_text(404, "404 page not found\n");
}

std::vector<std::string_view> subresources_for(std::string_view path) {
  for (const auto& [prefix, names] : kKubeletSubresources) {
    if (is_within(path, prefix)) return split(names, ' ');
  }
  return {"proxy"};
}

std::string verb_of_method(const std::string& method) {
  if (method == "POST") return "create";
  return method == "PUT" ? "update" : to_lower(method);
}

}  // namespace

Result<nlohmann::json> KubeletServer::call_as_node(Process& process, const std::string& node, std::string method,
                                                   std::string path, std::string body) {
  const auto call = std::make_shared<NodeCall>(NodeCall{std::move(method), std::move(path), std::move(body)});
  tasks_.spawn("request of a kubelet", send_node_call(&sim_.env(), client_.as(node_identity(node)), call));
  for (const Instant deadline = process.now() + kNodeCallTime; !call->answer;) {
    if (!process.wait(call->answered, deadline)) return failure(504, "Timeout", "context deadline exceeded");
  }
  if (!*call->answer) return failure(call->answer->error());
  auto object = nlohmann::json::parse(**call->answer, nullptr, false);
  if (!object.is_object()) return failure(500, "InternalError", "the answer is no object");
  return object;
}

std::optional<KubeletServer::Caller> KubeletServer::owner_of_certificate(const KubeletAccess& access,
                                                                         const WebRequest& web) {
  const std::string_view proof = web.request.headers.get(api::kContainerCertificate);
  const ControlPlane* plane = web.process.container().kernel.control_plane;
  // Anybody can write a placeholder, so it counts only where no certificate is real.
  if (const auto words = split(proof, ' '); words.size() > 1 && words[0] == api::kPlaceholderCertificate) {
    if (!plane || plane->plan.has_keys()) return std::nullopt;
    return Caller{std::string(words[1]), Words(words.begin() + 2, words.end())};
  }
  web.process.work(kClientCertificateCost);
  const auto file = web.process.files->find(absolute_path("/", access.client_ca_file));
  const auto authorities = crypto::Authorities::read(file ? file->text().substr(0, kPipeBytes) : "");
  const auto chain = crypto::proven_chain(proof, web.request.method + " " + web.request.target);
  if (!authorities || chain.empty()) return std::nullopt;
  const auto client = authorities->verify_client(chain, web.process.wall());
  if (!client) return std::nullopt;
  return Caller{client->common_name, client->organizations};
}

// In the caller's own name, because only then does the API server know the unsigned tokens of virtual time.
std::optional<KubeletServer::Caller> KubeletServer::owner_of_token(const WebRequest& web) {
  http::Request review("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews");
  review.headers.add("Authorization", std::string(web.request.headers.get("Authorization")));
  review.headers.add("Content-Type", "application/json");
  review.body = R"({"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"})";
  const http::Response answer = gateway_({web.process, web.connection, review, review.target});
  const auto object = nlohmann::json::parse(answer.text(), nullptr, false);
  if (answer.code / 100 != 2 || !object.is_object()) return std::nullopt;
  return Caller{object.value("/status/userInfo/username"_json_pointer, ""),
                object.value("/status/userInfo/groups"_json_pointer, Words())};
}

// Wrong credentials do not make a caller anonymous.
std::optional<KubeletServer::Caller> KubeletServer::authenticate(const KubeletAccess& access, const WebRequest& web) {
  const auto& headers = web.request.headers;
  const bool has_certificate = !access.client_ca_file.empty() && headers.has(api::kContainerCertificate);
  if (auto caller = has_certificate ? owner_of_certificate(access, web) : std::nullopt) {
    caller->groups.emplace_back("system:authenticated");
    return caller;
  }
  if (access.reviews_tokens && to_lower(headers.get("Authorization")).starts_with("bearer "))
    return owner_of_token(web);
  if (has_certificate || !access.allows_anonymous) return std::nullopt;
  return Caller{"system:anonymous", {"system:unauthenticated"}};
}

std::optional<http::Response> KubeletServer::refuse(const std::string& node, const Caller& caller,
                                                    const WebRequest& web) {
  const std::string verb = verb_of_method(web.request.method);
  const auto subresources = subresources_for(web.path);
  const std::string asked = fmt::format("user={}, verb={}, resource=nodes, subresource", caller.name, verb);
  for (const auto subresource : subresources) {
    nlohmann::json review = {{"apiVersion", "authorization.k8s.io/v1"}, {"kind", "SubjectAccessReview"}};
    review["spec"] = {{"user", caller.name}, {"groups", caller.groups}};
    review["spec"]["resourceAttributes"] = {
        {"verb", verb}, {"version", "v1"}, {"resource", "nodes"}, {"subresource", subresource}, {"name", node}};
    const auto answer = call_as_node(web.process, node, "POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                                     review.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
    if (!answer) return kubelet_text(500, fmt::format("Authorization error ({}={})", asked, subresource));
    if (answer->value("/status/allowed"_json_pointer, false)) return std::nullopt;
  }
  return kubelet_text(403, fmt::format("Forbidden ({}(s)=[{}])\n", asked, fmt::join(subresources, " ")));
}

http::Response KubeletServer::serve_page(const std::string& node, const WebRequest& web) {
  if (is_within(web.path, "/healthz")) return serve_health(web);
  const bool is_pods = is_within(web.path, "/pods") || is_within(web.path, "/runningpods");
  http::Request request(web.request.method, is_pods ? "/pods" : web.path);
  request.headers.add("Kubeloop-Node", node);
  auto page = pages_.serve(request);
  return page ? std::move(*page) : kubelet_has_no_page();
}

http::Response KubeletServer::serve_debugging(const std::string& node, const WebRequest& web) {
  if (is_within(web.path, "/runningpods")) return serve_page(node, web);
  const auto parts = split(web.path, '/');
  if (parts.size() != 5 || parts[1] != "containerLogs")
    return kubelet_text(501, "kubeloop: this path of the kubelet is not simulated\n");
  const auto pod = sim_.find_pod(concatenated({parts[2], "/", parts[3]}));
  if (!pod || pod->spec.nodeName != node) return kubelet_text(404, fmt::format("pod {:?} does not exist\n", parts[3]));
  const auto query = std::min(web.request.target.find('?'), web.request.target.size());
  const http::Request request("GET", fmt::format("/containerLogs/{}/{}/{}{}", pod->metadata.namespace_,
                                                 pod->metadata.name, parts[4], web.request.target.substr(query)));
  http::Response log = serve_log(sim_, request, false);
  web.process.hold(log.text().size());
  return log;
}

http::Response KubeletServer::serve_secure(const std::string& node, const KubeletAccess& access,
                                           const WebRequest& web) {
  const auto caller = authenticate(access, web);
  if (!caller) return kubelet_text(401, "Unauthorized");
  if (access.reviews_access) {
    if (auto refusal = refuse(node, *caller, web)) return std::move(*refusal);
  }
  if (std::ranges::none_of(kDebuggingPaths, [&](std::string_view path) { return is_within(web.path, path); }))
    return serve_page(node, web);
  if (!access.has_debugging_handlers) return kubelet_text(405, "Debug endpoints are disabled.\n");
  return serve_debugging(node, web);
}

http::Response KubeletServer::serve_read_only(const std::string& node, const WebRequest& web) {
  const bool is_private = is_within(web.path, "/configz") || is_within(web.path, "/runningpods");
  return is_private ? kubelet_has_no_page() : serve_page(node, web);
}

http::Response KubeletServer::serve_health(const WebRequest& web) {
  return is_within(web.path, "/healthz") ? kubelet_text(200, "ok") : kubelet_has_no_page();
}

}  // namespace kubeloop::kubelet_sim
