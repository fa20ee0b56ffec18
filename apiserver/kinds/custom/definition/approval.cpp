// Reads the approval annotation and the caBundle of a definition.
#include "apiserver/kinds/custom/definition/approval.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

bool has_scheme_and_host(std::string_view url) {
  const auto colon = url.find("://");
  if (colon == url.npos || std::ranges::any_of(url, [](unsigned char c) { return c < ' '; })) return false;
  const auto scheme = to_lower(url.substr(0, colon));
  const bool is_scheme = !scheme.empty() && scheme[0] >= 'a' &&
                         scheme.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789+-.") == scheme.npos;
  url.remove_prefix(colon + 3);
  const auto host = url.substr(0, url.find_first_of("/?"));
  return is_scheme && !host.empty() && !host.contains(' ');
}

}  // namespace

bool is_protected_group(const std::string& group) {
  return ("." + group).ends_with(".k8s.io") || ("." + group).ends_with(".kubernetes.io");
}

Approval read_approval(const std::string& annotation) {
  using State = Approval::State;
  if (annotation.starts_with("unapproved")) {
    return {State::kUnapproved, "UnapprovedAnnotation", "not approved: " + api::go_quoted(annotation)};
  }
  if (has_scheme_and_host(annotation)) return {State::kApproved, "ApprovedAnnotation", "approved in " + annotation};
  const auto why = fmt::format(
      "protected groups must have approval annotation \"{}\"{}, see "
      "https://github.com/kubernetes/enhancements/pull/1111",
      kApprovalAnnotation, annotation.empty() ? "" : " with either a URL or a reason starting with \"unapproved\"");
  if (annotation.empty()) return {State::kMissing, "MissingAnnotation", why};
  return {State::kInvalid, "InvalidAnnotation", why};
}

std::string fault_of_bundle(const Json& config) {
  const auto pem = crypto::base64_decode(text_at(config, "caBundle")).value_or("");
  if (pem.empty() || crypto::Authorities::read(pem)) return "";
  if (!pem.contains("-----BEGIN ")) return "unable to load root certificates: unable to parse bytes as PEM block";
  return "unable to load root certificates: failed to parse certificate: x509: malformed certificate";
}

}  // namespace kubeloop::apiserver
