// Lets the links in a page that comes through the proxy to a pod or a Service lead through the proxy again. Pure.
// Source: Transport in k8s.io/apimachinery/pkg/util/proxy.
#pragma once
#include <string>
#include <string_view>

namespace kubeloop::apiserver {

// `prefix` is the path of the proxy, without a slash at the end. Only a link that begins with one slash changes.
std::string proxied_link(std::string_view link, std::string_view prefix);
// The same for the attributes of HTML that hold links.
std::string with_proxied_links(std::string_view page, std::string_view prefix);

}  // namespace kubeloop::apiserver
