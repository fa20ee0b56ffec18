// Writes and reads the messages of a batch with the same code as those of a connection.
#include "libs/http/batch.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/http/message_encoding.hpp"
#include "libs/http/request_decoder.hpp"
#include "libs/http/response_decoder.hpp"

namespace kubeloop::http {
namespace {

constexpr std::string_view kBatchedHeaders[] = {"Accept",          "Content-Type",   "Impersonate-Group",
                                                "Impersonate-User", "Kubeloop-Actor", "Kubeloop-Cause",
                                                "Kubeloop-Reason",  "User-Agent"};

// Removes the prefix and the object name after it. False if the target does not begin so.
bool skip_named(std::string_view& target, std::string_view prefix) {
  if (!target.starts_with(prefix)) return false;
  target.remove_prefix(
      std::min(target.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.", prefix.size()), target.size()));
  return true;
}

bool is_batched_operation(std::string_view method, std::string_view target) {
  if (target == "/kubeloop/v1/flow") return method == "POST";
  const bool is_core = skip_named(target, "/api/v1/namespaces/");
  if (!is_core && !skip_named(target, "/apis/events.k8s.io/v1/namespaces/")) return false;
  if (method == "POST") return target == "/events";
  return method == "PATCH" && is_core && skip_named(target, "/pods/") && target == "/status";
}

void append_batched_body(std::string& batch, std::string_view body) {
  append_field(batch, "Content-Length", std::to_string(body.size()));
  batch.append("\r\n").append(body);
}

// Removes one message from the beginning of `rest`.
template <class Decoder>
bool decode_next_message(Decoder& decoder, std::string_view& rest) {
  for (std::size_t taken = 1; taken > 0 && !decoder.is_done(); rest.remove_prefix(taken)) taken = decoder.feed(rest);
  return decoder.is_done();
}

std::unexpected<Status> bad_batch(std::size_t index, std::string_view problem) {
  return failure(400, "BadRequest", fmt::format("message {} of the batch {}", index + 1, problem));
}

}  // namespace

bool may_be_batched(const Request& request) {
  const auto is_allowed = [](const auto& field) { return std::ranges::count(kBatchedHeaders, field.first) > 0; };
  return is_batched_operation(request.method, request.target) &&
         std::ranges::all_of(request.headers.fields(), is_allowed);
}

void append_to_batch(std::string& batch, const Request& request) {
  append_request_head(batch, request, "batch");
  append_batched_body(batch, request.body);
}

void append_to_batch(std::string& batch, const Response& response) {
  append_response_head(batch, response.code, response.code / 100 == 2 ? Headers() : response.headers);
  append_batched_body(batch, response.code == 201 ? "" : response.text());
}

Result<std::vector<Request>> read_batched_requests(std::string_view batch) {
  std::vector<Request> requests;
  RequestDecoder decoder{DecoderLimits()};
  while (!batch.empty()) {
    if (requests.size() == kMaxBatchRequests)
      return bad_batch(requests.size(), fmt::format("exceeds the limit of {}", kMaxBatchRequests));
    if (!decode_next_message(decoder, batch)) return bad_batch(requests.size(), "is not a complete HTTP request");
    Request request = decoder.take();
    for (const char* name : {"Host", "Content-Length"}) request.headers.erase(name);
    if (!may_be_batched(request))
      return bad_batch(requests.size(), "is not an Event, a flow log entry or a pod status, or has a forbidden header");
    requests.push_back(std::move(request));
  }
  return requests;
}

Result<std::vector<Response>> read_batched_responses(std::string_view batch) {
  std::vector<Response> responses;
  while (!batch.empty()) {
    ResponseDecoder decoder(false, batch.size());
    if (!decode_next_message(decoder, batch)) return bad_batch(responses.size(), "is not a complete HTTP response");
    responses.push_back(decoder.take_head());
    responses.back().body = Body(decoder.take_body());
  }
  return responses;
}

}  // namespace kubeloop::http
