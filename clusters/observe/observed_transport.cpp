// Passes requests on and reports their responses, and the lines of watches, to the observer.
#include "clusters/observe/observed_transport.hpp"

#include <optional>

#include "apiserver/request/request_context.hpp"
#include "libs/base/text.hpp"
#include "libs/client/json_slices.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::simulator {
namespace {

// The parameters of a watch request, kept until its response arrives.
struct WatchRequest {
  std::string resource, namespace_, label_selector, field_selector, resource_version;

  WatchRequest() = default;
};

bool may_be_watch(const http::Request& request) {
  return request.method == "GET" && request.target.find("watch") != std::string::npos;
}

// Returns nothing for watches in a form that is not observed (see ObservedTransport::send).
std::optional<WatchRequest> read_watch(const http::Request& request, const http::Url& url,
                                       const apiserver::RequestInfo& info) {
  auto accept = request.headers.get("Accept");
  bool is_plain = accept.find("as=") == std::string_view::npos && accept.find("protobuf") == std::string_view::npos;
  if (!is_plain || !info.name.empty() || url.has("sendInitialEvents") || !url.has("watch")) return std::nullopt;
  WatchRequest out;
  out.resource = info.group.empty() ? info.resource : info.resource + "." + info.group;
  out.namespace_ = info.namespace_;
  out.label_selector = url.get("labelSelector");
  out.field_selector = url.get("fieldSelector");
  out.resource_version = url.get("resourceVersion");
  return out;
}

std::uint64_t revision_in(std::string_view object) {
  auto text = client::find_member(client::find_member(object, "metadata"), "resourceVersion");
  return text.size() > 2 ? leading_number<std::uint64_t>(text.substr(1, text.size() - 2)) : 0;
}

// Reads {"type":T,"object":O}.
bool read_line(std::string_view text, WatchLine& line) {
  auto type = client::find_member(text, "type");
  if (type.size() < 2) return false;
  line.type = type.substr(1, type.size() - 2);
  auto object = client::find_member(text, "object");
  line.revision = revision_in(object);
  line.object = api::Object::received(std::string(object));
  return true;
}

class ObservedReader final : public http::BodyReader {
 public:
  ObservedReader(std::unique_ptr<http::BodyReader> inner, std::uint64_t stream, Observer& observer, const Clock& clock)
      : inner_(std::move(inner)), stream_(stream), observer_(observer), clock_(clock) {}
  ~ObservedReader() override { end(); }

  awaitable<Result<http::Body>> next() override {
    auto chunk = co_await inner_->next();
    if (!chunk || chunk->empty()) {
      end();
    } else if (auto events = std::dynamic_pointer_cast<const api::WatchEvents>(chunk->content())) {
      for (const auto& event : events->events) report_event(event);
    } else {
      report_chunk(chunk->text());
    }
    co_return chunk;
  }

 private:
  void report_event(const api::WatchEvent& event) {
    WatchLine line;
    line.stream = stream_;
    line.type = api::event_type_name(event.type);
    line.object = event.object;
    line.revision = event.object->revision();
    if (line.revision == 0) line.revision = revision_in(event.object->text());
    observer_.watch_line(line, clock_.now());
  }

  void report_chunk(std::string_view chunk) {
    while (!chunk.empty()) {
      auto at = chunk.find('\n');
      if (at == std::string_view::npos) {
        partial_line_ += chunk;
        return;
      }
      auto text = chunk.substr(0, at);
      chunk.remove_prefix(at + 1);
      if (partial_line_.empty()) {
        report_line(text);
        continue;
      }
      partial_line_ += text;
      report_line(partial_line_);
      partial_line_.clear();
    }
  }

  void report_line(std::string_view text) {
    WatchLine line;
    line.stream = stream_;
    if (read_line(text, line)) observer_.watch_line(line, clock_.now());
  }

  void end() {
    if (has_ended_) return;
    has_ended_ = true;
    observer_.watch_ended(stream_, clock_.now());
  }

  std::unique_ptr<http::BodyReader> inner_;
  std::uint64_t stream_;
  Observer& observer_;
  const Clock& clock_;
  std::string partial_line_;  // the incomplete line at the end of the last chunk
  bool has_ended_ = false;
};

}  // namespace

ObservedTransport::ObservedTransport(http::Transport& inner, Observer& observer, const Clock& clock,
                                     std::uint64_t& last_stream)
    : inner_(inner), observer_(observer), clock_(clock), last_stream_(last_stream) {}

awaitable<Result<http::Response>> ObservedTransport::send(http::Request request) {
  // The transport may have been destroyed when the response arrives.
  Observer& observer = observer_;
  const Clock& clock = clock_;
  std::uint64_t& last_stream = last_stream_;
  std::optional<WatchRequest> watch;
  bool is_watch = false;
  if (may_be_watch(request)) {
    auto url = http::parse_url(request.target);
    auto info = apiserver::read_request_info(request, url);
    is_watch = info.verb == "watch";
    if (is_watch) watch = read_watch(request, url, info);
  }
  std::string actor(request.headers.get("Kubeloop-Actor"));
  std::string method = request.method;
  std::string target = request.target;
  const Instant asked_at = clock.now();
  if (method != "GET") observer.asked(actor, request);
  auto response = co_await inner_.send(std::move(request));
  if (!response) co_return response;
  if (!is_watch || !response->is_stream()) {
    const auto* body = std::get_if<http::Body>(&response->body);
    Answered answer;
    answer.actor = actor;
    answer.method = method;
    answer.target = target;
    answer.asked_at = asked_at;
    answer.code = response->code;
    std::string text;
    if (body) {
      auto whole = std::dynamic_pointer_cast<const api::ObjectBody>(body->content());
      if (whole) answer.object = whole->object;
      if (!whole && method != "GET") text = body->text();
      answer.body = text;
    }
    if (body) observer.answered(answer, clock.now());
    co_return response;
  }
  if (!watch || response->code != 200) co_return response;
  WatchOpened opened;
  opened.stream = ++last_stream;
  opened.actor = actor;
  opened.resource = watch->resource;
  opened.namespace_ = watch->namespace_;
  opened.label_selector = watch->label_selector;
  opened.field_selector = watch->field_selector;
  opened.resource_version = watch->resource_version;
  observer.watch_opened(opened, clock.now());
  auto& body = std::get<std::unique_ptr<http::BodyReader>>(response->body);
  response->body = std::make_unique<ObservedReader>(std::move(body), opened.stream, observer, clock);
  co_return response;
}

}  // namespace kubeloop::simulator
