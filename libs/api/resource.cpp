// Builds the URL paths and the apiVersion of a kind.
#include "libs/api/resource.hpp"

#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::api {

std::string Resource::root() const {
  if (group.empty()) return "/api/" + std::string(version);
  return "/apis/" + std::string(group) + "/" + std::string(version);
}

std::string Resource::api_version() const {
  if (group.empty()) return std::string(version);
  return std::string(group) + "/" + std::string(version);
}

std::string Resource::path(std::string_view namespace_, std::string_view name, std::string_view subresource) const {
  const bool has_namespace = is_namespaced && !namespace_.empty();
  return concatenated({group.empty() ? "/api" : "/apis/", group, "/", version,                                  //
                       has_namespace ? "/namespaces/" : "", http::url_encode(has_namespace ? namespace_ : ""),  //
                       "/", plural, before_any("/", name), http::url_encode(name), before_any("/", subresource),
                       subresource});
}

std::string_view group_of(std::string_view api_version) {
  auto slash = api_version.find('/');
  return slash == std::string_view::npos ? std::string_view() : api_version.substr(0, slash);
}

}  // namespace kubeloop::api
