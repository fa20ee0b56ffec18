// Converts finished JSON responses and streams of events into the format that the client asked for.
#include "apiserver/hub/answer_format.hpp"

#include "apiserver/authentication/authentication.hpp"
#include "apiserver/hub/log_socket.hpp"
#include "apiserver/request/negotiation.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/protobuf.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/worker_thread.hpp"
#include "libs/http/websocket.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kJson = "application/json";

// Errors are never transformed, so the clauses of the header that ask for a Table do not count for them.
Format format_of(const RequestContext& ctx, int code) {
  const auto format = negotiate(ctx.request.headers.get("Accept"), code < 400);
  return format ? format->format : Format::kJson;
}

// Converts the events of a watch, chunk by chunk.
class FormattedEvents final : public http::BodyReader {
 public:
  FormattedEvents(HubPtr hub, api::SchemaPtr schema, std::unique_ptr<BodyReader> events, bool is_protobuf,
                  bool is_websocket)
      : hub_(std::move(hub)),
        schema_(std::move(schema)),
        events_(std::move(events)),
        is_protobuf_(is_protobuf),
        is_websocket_(is_websocket) {}

  awaitable<Result<http::Body>> next() override {
    auto chunk = co_await events_->next();
    if (!chunk || chunk->empty()) co_return chunk;
    const auto* batch = dynamic_cast<const api::WatchEvents*>(chunk->content().get());
    if (is_protobuf_ && batch && batch->metadata_version.empty()) co_return co_await shared_messages(batch);
    const std::string lines = std::move(*chunk).text();
    auto convert = [&] { return converted(lines); };
    auto out = co_await run_aside(hub_->options.worker, lines.size(), convert);
    co_return http::Body(std::move(out));
  }

 private:
  // Encodes only the events that no other watch has had just before.
  awaitable<http::Body> shared_messages(const api::WatchEvents* batch) {
    std::vector<std::string> texts;  // messages, or lines that are yet to be encoded
    std::vector<std::size_t> lines;
    std::size_t line_bytes = 0;
    for (const auto& event : batch->events) {
      const auto* known = hub_->encoded_events.find(event);
      texts.push_back(known ? *known : line_of(event));
      if (known) continue;
      lines.push_back(texts.size() - 1);
      line_bytes += texts.back().size();
    }
    auto encode = [&] {
      for (const std::size_t i : lines) texts[i] = message_of(texts[i]);
      return true;
    };
    if (!lines.empty()) co_await run_aside(hub_->options.worker, line_bytes, encode);
    std::string out;
    for (const auto& message : texts) append_message(out, message);
    for (const std::size_t i : lines) hub_->encoded_events.keep(batch->events[i], std::move(texts[i]));
    co_return http::Body(std::move(out));
  }

  static std::string line_of(const api::WatchEvent& event) {
    api::WatchEvents one;
    one.events.push_back(event);
    return one.text();
  }

  std::string message_of(std::string_view line) const { return api::encode_watch_event(*schema_, line).value_or(""); }

  std::string converted(std::string_view lines) const {
    std::string out;
    out.reserve(lines.size());
    while (!lines.empty()) {
      const auto line = lines.substr(0, lines.find('\n') + 1);
      lines.remove_prefix(line.size());
      is_protobuf_ ? append_message(out, message_of(line)) : http::append_frame(out, http::FrameKind::kText, line);
    }
    return out;
  }

  void append_message(std::string& out, std::string_view message) const {
    if (is_websocket_) return http::append_frame(out, http::FrameKind::kBinary, message);
    for (int shift = 24; shift >= 0; shift -= 8) out += static_cast<char>(message.size() >> shift);
    out += message;
  }

  HubPtr hub_;
  api::SchemaPtr schema_;
  std::unique_ptr<BodyReader> events_;
  bool is_protobuf_, is_websocket_;
};

// A browser's token is one of the protocols that it offers. It is no choice, and must not be repeated in the answer.
http::Headers handshake_headers(const HubState& hub, const RequestContext& ctx) {
  auto headers = ctx.request.headers;
  remove_credentials(headers, hub.serving.authentication->options().front_proxy);
  return headers;
}

}  // namespace

bool wants_other_format(const RequestContext& ctx) {
  const auto accept = ctx.request.headers.get("Accept");
  if (accept == kJson && !ctx.request.headers.has("Upgrade")) return false;
  return accept.contains("yaml") || accept.contains("protobuf") || http::wants_websocket(ctx.request.headers);
}

http::Response in_wanted_format_now(const RequestContext& ctx, http::Response response) {
  const auto format = format_of(ctx, response.code);
  auto* body = std::get_if<http::Body>(&response.body);
  if (format == Format::kJson || !body || body->empty() || response.headers.get("Content-Type") != kJson) {
    return response;
  }
  const std::string text = std::move(*body).text();
  if (format == Format::kYaml) {
    response.headers.set("Content-Type", "application/yaml");
    response.body = http::Body(api::to_yaml(nlohmann::json::parse(text, nullptr, false)));
  } else if (auto message = api::encode_protobuf(*ctx.schema, text)) {
    response.headers.set("Content-Type", std::string(api::kProtobufMediaType));
    response.body = http::Body(std::move(*message));
  } else {
    response.body = http::Body(text);
  }
  return response;
}

awaitable<http::Response> in_wanted_format(HubPtr hub, RequestPtr ctx, http::Response response) {
  if (ctx->info.subresource == "log" && response.code == 200 && http::wants_websocket(ctx->request.headers)) {
    co_return log_over_websocket(handshake_headers(*hub, *ctx), std::move(response));
  }
  if (auto* stream = std::get_if<std::unique_ptr<http::BodyReader>>(&response.body)) {
    const bool is_protobuf = format_of(*ctx, response.code) == Format::kProtobuf;
    const bool is_websocket = http::wants_websocket(ctx->request.headers);
    if (ctx->info.verb != "watch" || (!is_protobuf && !is_websocket)) co_return response;
    auto events = std::make_unique<FormattedEvents>(hub, ctx->schema, std::move(*stream), is_protobuf, is_websocket);
    if (is_websocket) co_return http::websocket_response(handshake_headers(*hub, *ctx), std::move(events));
    response.headers.set("Content-Type", std::string(api::kProtobufMediaType) + ";stream=watch");
    response.body = std::move(events);
    co_return response;
  }
  auto* body = std::get_if<http::Body>(&response.body);
  if (!body) co_return response;
  std::string text = std::move(*body).text();  // here, because only this thread may turn an object into text
  const std::size_t size = text.size();
  *body = http::Body(std::move(text));
  auto convert = [&] { return in_wanted_format_now(*ctx, std::move(response)); };
  co_return co_await run_aside(hub->options.worker, size, convert);
}

}  // namespace kubeloop::apiserver
