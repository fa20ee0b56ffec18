// The audit log of a hub. The Auditor has the policy and the backends. An AuditedRequest collects the facts about one
// request that the policy has selected, and writes its events. filters/audit.cpp decides when.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "apiserver/audit/backends.hpp"
#include "apiserver/audit/policy.hpp"

namespace kubeloop::apiserver {

class Auditor {
 public:
  Auditor(const Clock& c, AuditPolicy p) : clock(c), policy(std::move(p)) {}

  // Delivers what is waiting. Call it after the last request.
  awaitable<void> stop();
  // The counters in the text format of Prometheus.
  std::string metrics() const;

  const Clock& clock;
  const AuditPolicy policy;
  std::vector<std::unique_ptr<AuditBackend>> backends;
  std::uint64_t events = 0, rejected_requests = 0;
};

class AuditedRequest {
 public:
  AuditedRequest(std::shared_ptr<Auditor> auditor, const AuditRule& rule, const RequestContext& ctx);

  // Both take the decoded body of the request, and may run on the worker thread.
  void note_object(const nlohmann::json& object);
  void note_patch(const nlohmann::json& patch);
  // For admission. Dropped if the request is recorded below the level `least`, if the key is not like
  // "example.com/name" or has a value already, and beyond 1 MiB in all.
  void annotate(std::string key, std::string value, AuditLevel least);
  // Call it while the response is still JSON.
  void note_response(const RequestContext& ctx, const http::Response& response);
  // Replaces the status of the response.
  void note_failure(const Status& status);
  // Hands the event to the backends, unless the rule omits the stage or the last event was written. One of the stage
  // ResponseComplete or later is always the last.
  void record(const RequestContext& ctx, AuditStage stage, bool is_last = false);
  // Whether the request should wait for written() before it goes on.
  bool must_wait() const { return must_wait_; }
  // Returns false as AuditBackend::written() does.
  awaitable<bool> written();

  bool is_delivered = false;  // the response has left the handler chain

 private:
  std::string kept_body(std::string_view json);
  void put_object_reference(const RequestInfo& info);
  void put_annotations(const Decision* decision);

  std::shared_ptr<Auditor> auditor_;
  const AuditRule& rule_;
  std::string event_;                                   // the one that is being written
  std::string head_;                                    // the fields that all its events begin with
  std::size_t stage_at_ = 0;                            // where the stage belongs among them
  std::string received_;                                // as a timestamp
  std::string name_, uid_, revision_;                   // from the body
  std::string failure_, request_body_, response_body_;  // JSON, or ""
  std::map<std::string, std::string> annotations_;
  std::size_t annotation_bytes_ = 0;
  int code_ = 0;
  bool is_truncated_ = false, has_ended_ = false, must_wait_ = false;
};

// The handler chain calls these two for each response: before and after it converts it into the client's format. A
// stream records its last event when it is destroyed.
void audit_answer(const std::shared_ptr<Auditor>& auditor, RequestContext& ctx, const http::Response& response);
void audit_delivery(const std::shared_ptr<RequestContext>& ctx, http::Response& response);
// The last event of a request whose handler has thrown.
void audit_panic(const RequestContext& ctx);
// Call it whenever a request leaves the handler chain.
void audit_if_cancelled(const RequestContext& ctx);

}  // namespace kubeloop::apiserver
