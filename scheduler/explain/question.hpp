// What `kubeloop explain`, `kubeloop capacity` and the scenario step `explain` ask a scheduler, and how that is written
// as the target of an HTTP request. explainer.hpp answers.
#pragma once
#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "libs/base/text.hpp"
#include "libs/http/query_switch.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::scheduler {

inline constexpr std::string_view kExplainPath = "/kubeloop/v1/explain";    // GET
inline constexpr std::string_view kCapacityPath = "/kubeloop/v1/capacity";  // POST, with an admitted pod as JSON
inline constexpr int kMaxCapacity = 1'000'000;

struct Question {
  std::string namespace_ = "default";
  std::string pod;
  std::string selector;  // instead of `pod`: the first of these pods that has no node, else the first
  std::string node;      // only this node, beside the winner
  bool wants_all_filters = false;
  bool wants_changes = false;    // --would-fit
  int max_pods = kMaxCapacity;   // capacity stops counting here
  std::string output = "table";  // or json, yaml

  std::string target(std::string_view path) const {
    return fmt::format("{}?namespace={}&pod={}&selector={}&node={}&allFilters={}&wouldFit={}&max={}&output={}", path,
                       http::url_encode(namespace_), http::url_encode(pod), http::url_encode(selector),
                       http::url_encode(node), wants_all_filters, wants_changes, max_pods, output);
  }

  static Question in(const http::Url& url) {
    Question question;
    question.namespace_ = url.get("namespace");
    question.pod = url.get("pod");
    question.selector = url.get("selector");
    question.node = url.get("node");
    question.wants_all_filters = http::is_switched_on(url, "allFilters");
    question.wants_changes = http::is_switched_on(url, "wouldFit");
    question.max_pods = std::clamp(leading_number(url.get("max"), question.max_pods), 1, kMaxCapacity);
    question.output = url.get("output");
    return question;
  }
};

}  // namespace kubeloop::scheduler
