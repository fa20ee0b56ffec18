// The body of a request that carries several others, and that of its response: their HTTP/1.1 messages, one after the
// other. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/http/message.hpp"

namespace kubeloop::http {

inline constexpr std::string_view kBatchPath = "/kubeloop/v1/batch";
inline constexpr const char* kBatchType = "application/http";
inline constexpr std::size_t kMaxBatchRequests = 128;

// Whether a batch may carry the request: it creates an Event, adds an entry to the flow log or patches a pod's status,
// and has no header that could change who the sender is, other than by impersonation.
bool may_be_batched(const Request& request);

void append_to_batch(std::string& batch, const Request& request);
// The body of a 201 Created is left out.
void append_to_batch(std::string& batch, const Response& response);

// 400 for a malformed or incomplete message, for too many, and for a request that may not be batched.
Result<std::vector<Request>> read_batched_requests(std::string_view batch);
Result<std::vector<Response>> read_batched_responses(std::string_view batch);

}  // namespace kubeloop::http
