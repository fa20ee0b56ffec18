// Admits a CONNECT. Its object is made of the options in the query, such as the command of an exec.

#include "apiserver/admission/chain.hpp"
#include "apiserver/admission/review.hpp"
#include "libs/base/text.hpp"
#include "libs/http/query_switch.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kStreamSwitches[] = {"stdin", "stdout", "stderr", "tty"};

void put_forwarded_ports(Json& options, const std::string& list) {
  for (const auto text : split(list, ',')) options["ports"].push_back(leading_number<std::uint16_t>(text));
}

void put_query_options(Json& options, const std::string& subresource, const http::Url& url) {
  for (const auto& [name, value] : url.query) {
    if (subresource == "portforward" && name == "ports") put_forwarded_ports(options, value);
    if (subresource == "exec" && name == "command") options["command"].push_back(value);
  }
  if (subresource == "portforward") return;
  for (const char* name : kStreamSwitches) {
    if (http::is_switched_on(url, name)) options[name] = true;
  }
  if (const auto container = url.get("container"); !container.empty()) options["container"] = container;
}

// What follows /api/v1/[namespaces/NAMESPACE/]RESOURCE/NAME/proxy.
std::string_view path_after_proxy(const RequestInfo& info) {
  std::string_view rest = info.path;
  const int parts = info.namespace_.empty() ? 5 : 7;
  for (int i = 0; i < parts; ++i) rest.remove_prefix(std::min(rest.find('/', 1), rest.size()));
  return rest;
}

// The way back, for options that a webhook has changed.
void put_options_into_query(const Json& options, http::Url& url) {
  url.query.clear();
  for (const char* name : kStreamSwitches) {
    if (member(options, name) == true) url.query.emplace_back(name, "true");
  }
  if (options.contains("container")) url.query.emplace_back("container", text_at(options, "container"));
  for (const Json& word : member(options, "command")) {
    if (word.is_string()) url.query.emplace_back("command", word.get<std::string>());
  }
  for (const Json& port : member(options, "ports")) url.query.emplace_back("ports", port.dump());
}

}  // namespace

awaitable<Result<void>> admit_connect(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto attributes = attributes_of(*ctx, endpoint, Operation::kConnect);
  attributes.subresource = ctx->info.subresource;
  attributes.namespace_ = ctx->info.namespace_;
  attributes.name = ctx->info.name;
  attributes.is_dry_run = false;
  const bool is_proxy = attributes.subresource == "proxy";
  Json asked{{"apiVersion", "v1"}, {"kind", object_kind(attributes, *endpoint.kind).kind}};
  if (!is_proxy) {
    put_query_options(asked, attributes.subresource, ctx->url);
  } else if (const auto path = path_after_proxy(ctx->info); !path.empty()) {
    asked["path"] = path;
  }
  Json options = asked;
  attributes.object = &options;
  auto admitted = co_await run_mutating_admission(hub, ctx, &attributes);
  if (admitted) admitted = co_await run_validating_admission(hub, ctx, &attributes);
  if (admitted && !is_proxy && options != asked) put_options_into_query(options, ctx->url);
  co_return admitted;
}

}  // namespace kubeloop::apiserver
