// Recognises the resources that a release lacks, and answers lists and watches of them.
#include "features/scheduling/schedulers/absent_resources.hpp"

#include <algorithm>
#include <memory>

#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/signal.hpp"
#include "libs/http/query_switch.hpp"

namespace kubeloop::simulator {
namespace {

class SilentWatch final : public http::BodyReader {
 public:
  awaitable<Result<http::Body>> next() override {
    co_await never_.wait();
    co_return http::Body();
  }

 private:
  Signal never_;
};

}  // namespace

std::string absent_resource_at(const http::Url& url, const api::Schema& schema) {
  constexpr std::size_t kClusterWide = 4, kNamespaced = 6;  // apis GROUP VERSION [namespaces NAME] PLURAL
  const auto& parts = url.segments;
  const bool is_collection = parts.size() == kClusterWide || (parts.size() == kNamespaced && parts[3] == "namespaces");
  if (!is_collection || parts[0] != "apis" || api::is_custom_group(parts[1])) return "";
  const std::string name = parts.back() + "." + parts[1];
  const auto is_it = [&name](const auto& kind) { return kind->is_served && kind->full_name == name; };
  return std::ranges::any_of(schema.kinds(), is_it) ? "" : name;
}

// The name of the kind is unknown. A typed client needs none in a list, but in the bookmark that ends the initial
// events of a watch. So that is refused, and the client lists instead.
http::Response serve_absent_resource(const http::Url& url) {
  if (url.has("sendInitialEvents")) return http::status_response(400, "BadRequest", "sendInitialEvents is not served");
  http::Response response(200, "application/json", R"({"metadata":{"resourceVersion":"1"},"items":[]})");
  if (http::is_switched_on(url, "watch")) response.body = std::make_unique<SilentWatch>();
  return response;
}

}  // namespace kubeloop::simulator
