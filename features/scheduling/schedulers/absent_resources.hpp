// A scheduler of a later release, or with other gates, watches kinds that the simulated release lacks, such as
// DeviceTaintRules, and waits for ever if that fails. No cluster of ours has such objects, so it is shown none. Pure.
#pragma once
#include <string>

#include "libs/api/schema/schema.hpp"
#include "libs/http/message.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::simulator {

// "plural.group" if the URL is a collection in one of Kubernetes' own groups, and no version of the schema has it.
// Otherwise "": an empty list would hide the objects of another version, or a CRD that is missing.
std::string absent_resource_at(const http::Url& url, const api::Schema& schema);

// The response to a GET of such a URL: an empty list, or a watch without events.
http::Response serve_absent_resource(const http::Url& url);

}  // namespace kubeloop::simulator
