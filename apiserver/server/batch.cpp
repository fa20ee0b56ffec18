// POST /kubeloop/v1/batch: handles the requests in its body side by side, so that their writes share an fsync. Each is
// authenticated, authorized, admitted, audited and stored as if it had come alone on the same connection.
#include "libs/http/batch.hpp"

#include <boost/asio/this_coro.hpp>

#include "apiserver/request/responses.hpp"
#include "apiserver/server/handler_chain.hpp"
#include "libs/base/task_group.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// It keeps all headers of the batch that it does not set itself, and with them the sender's credentials.
http::Request as_sent_alone(http::Request part, const http::Request& batch) {
  const http::Headers own = part.headers;
  for (const auto& [name, value] : batch.headers.fields()) {
    const std::string lower = to_lower(name);
    const bool is_replaced = own.has(lower.starts_with("impersonate-") ? "Impersonate-User" : name);
    if (!is_replaced && lower != "audit-id") part.headers.add(name, value);
  }
  part.peer = batch.peer;
  return part;
}

awaitable<void> handle_part(HubPtr hub, http::Request request, http::Response* response) {
  *response = co_await handle_request(std::move(hub), std::move(request));
}

}  // namespace

awaitable<http::Response> serve_batch(HubPtr hub, RequestPtr ctx) {
  if (ctx->request.method != "POST") co_return status_response(*ctx, api::method_not_allowed());
  auto parts = http::read_batched_requests(ctx->request.body);
  if (!parts) co_return status_response(*ctx, parts.error());
  std::vector<http::Response> responses(parts->size());
  TaskGroup tasks(hub->env);
  for (std::size_t i = 0; i < parts->size(); ++i) {
    responses[i].code = 500;  // unless its task ends in time
    tasks.spawn("batch", handle_part(hub, as_sent_alone(std::move((*parts)[i]), ctx->request), &responses[i]));
  }
  std::exception_ptr error;
  try {
    co_await tasks.join();
  } catch (...) {
    error = std::current_exception();
  }
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await tasks.stop_and_join();
  co_await asio::this_coro::throw_if_cancelled(true);
  if (error) std::rethrow_exception(error);
  std::string body;
  for (const http::Response& response : responses) http::append_to_batch(body, response);
  co_return http::Response(200, http::kBatchType, std::move(body));
}

}  // namespace kubeloop::apiserver
