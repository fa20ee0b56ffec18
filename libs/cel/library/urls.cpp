// Kubernetes' library of URLs.
#include "libs/base/url_text.hpp"
#include "libs/cel/library/library.hpp"
#include "libs/cel/meter.hpp"

namespace kubeloop::cel {
namespace {

constexpr std::string_view kUrlType = "kubernetes.URL";

struct UrlValue final : Opaque {
  explicit UrlValue(ParsedUrl parsed) : url(std::move(parsed)) {}
  std::string_view type_name() const override { return kUrlType; }
  bool equals(const Opaque& other) const override { return url == static_cast<const UrlValue&>(other).url; }

  ParsedUrl url;
};

Value make_url(const Call& call) {
  auto url = parse_request_uri(call[0].as_string());
  if (url) url = parse_url_reference(call[0].as_string());
  if (!url) return Value::error("URL parse error during conversion from string: " + url.error());
  return Value::opaque<UrlValue>(std::move(*url));
}

Value is_url(const Call& call) {
  call.meter.step(call[0].as_string().size());
  return Value::boolean(parse_request_uri(call[0].as_string()).has_value());
}

template <auto kPart>
Value url_part(const Call& call) {
  const ParsedUrl& url = call[0].as<UrlValue>()->url;
  call.meter.read_bytes(url.host.size());
  const std::string_view part = std::invoke(kPart, url);
  call.meter.allocate_bytes(part.size());
  return Value::string(std::string(part));
}

Value url_query(const Call& call) {
  const ParsedUrl& url = call[0].as<UrlValue>()->url;
  call.meter.allocate_items(url.query ? 2 * url.query->size() : 0);
  std::vector<std::pair<Value, Value>> entries;
  for (const auto& [key, values] : url.query_values()) entries.emplace_back(Value::string(key), string_list(values));
  return Value::map(std::move(entries));
}

}  // namespace

void declare_urls(Library& library) {
  const TypePtr url = opaque_type(std::string(kUrlType));
  const TypePtr text = string_type();
  library.function("url", {text}, url, make_url, kCopyingCosts);
  library.function("isURL", {text}, bool_type(), is_url);
  library.member("getScheme", {url}, text, url_part<&ParsedUrl::scheme>);
  library.member("getHost", {url}, text, url_part<&ParsedUrl::host>);
  library.member("getHostname", {url}, text, url_part<&ParsedUrl::hostname>);
  library.member("getPort", {url}, text, url_part<&ParsedUrl::port>);
  library.member("getEscapedPath", {url}, text, url_part<&ParsedUrl::path>);
  library.member("getQuery", {url}, map_type(text, list_type(text)), url_query);
}

}  // namespace kubeloop::cel
