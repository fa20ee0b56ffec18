// Finds the links among the attributes of a page.
#include "apiserver/registry/proxied_links.hpp"

#include <algorithm>
#include <array>

#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

bool needs_proxy_prefix(std::string_view link, std::string_view prefix) {
  return link.starts_with('/') && !link.starts_with("//") && !link.starts_with(prefix);
}

}  // namespace

std::string proxied_link(std::string_view link, std::string_view prefix) {
  return concatenated({needs_proxy_prefix(link, prefix) ? prefix : "", link});
}

std::string with_proxied_links(std::string_view page, std::string_view prefix) {
  static constexpr std::array<std::string_view, 6> kAttributes = {
      "href=", "src=", "action=", "poster=", "cite=", "data="};
  constexpr std::size_t kMaxAddedBytes = 1 << 20;
  std::string result;
  bool is_in_tag = false;
  for (std::size_t at = 0; at < page.size();) {
    const char sign = page[at++];
    result += sign;
    if (sign == '<' || sign == '>') is_in_tag = sign == '<';
    if (!is_in_tag || !is_space(sign)) continue;
    const auto* name = std::ranges::find_if(kAttributes, [&](auto one) { return page.substr(at).starts_with(one); });
    if (name == kAttributes.end()) continue;
    std::size_t link = at + name->size();
    if (link < page.size() && (page[link] == '"' || page[link] == '\'')) ++link;
    result += page.substr(at, link - at);
    if (needs_proxy_prefix(page.substr(link), prefix) && result.size() - link < kMaxAddedBytes) result += prefix;
    at = link;
  }
  return result;
}

}  // namespace kubeloop::apiserver
