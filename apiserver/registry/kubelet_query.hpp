// Turns the query of a request for a pod's log, exec, attach or portforward into that for its kubelet. Pure. Source:
// LogLocation and streamParams in k8s.io/kubernetes/pkg/registry/core/pod, and ValidatePodLogOptions.
#pragma once
#include <string>

#include "apiserver/request/request_context.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

// Returns "?name=value&..." or "", with only the options that the subresource has. 400 for a number or time that is
// none, 422 for options of a log that are out of range.
Result<std::string> kubelet_query(const RequestInfo& info, const http::Url& url);

}  // namespace kubeloop::apiserver
