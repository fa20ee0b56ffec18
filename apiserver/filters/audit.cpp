// The filter that asks the audit policy about a request, and the later stages of that request: its response begins, is
// complete, or never comes. audit/auditor.cpp writes the events.
#include "apiserver/audit/auditor.hpp"
#include "apiserver/hub/filters.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// A response of this kind (BodyReader or Duplex) that records its own end.
template <class Stream>
class AuditedStream : public Stream {
 public:
  AuditedStream(std::shared_ptr<RequestContext> ctx, std::unique_ptr<Stream> inner)
      : ctx_(std::move(ctx)), inner_(std::move(inner)) {}
  ~AuditedStream() override { ctx_->audited->record(*ctx_, AuditStage::kResponseComplete); }

 protected:
  std::shared_ptr<RequestContext> ctx_;
  std::unique_ptr<Stream> inner_;
};

struct AuditedReader final : AuditedStream<http::BodyReader> {
  using AuditedStream::AuditedStream;
  awaitable<Result<http::Body>> next() override { return inner_->next(); }
};

struct AuditedDuplex final : AuditedStream<http::Duplex> {
  using AuditedStream::AuditedStream;
  awaitable<Result<std::string>> read() override { return inner_->read(); }
  awaitable<Result<void>> write(std::string bytes) override { return inner_->write(std::move(bytes)); }
  void close() override { inner_->close(); }
};

std::string failed_authentication_text(const http::Request& request) {
  const std::string authorization = to_lower(request.headers.get("Authorization"));
  std::string methods = authorization.starts_with("bearer ")  ? "bearer"
                        : authorization.starts_with("basic ") ? "basic"
                                                              : "";
  if (request.peer.certificate) methods += methods.empty() ? "x509" : ", x509";
  return "Authentication failed, " + (methods.empty() ? "no credentials provided" : "attempted: " + methods);
}

awaitable<filters::Refusal> refuse_unless_recorded(Auditor* auditor, RequestContext* ctx) {
  const bool is_recorded = co_await ctx->audited->written();
  if (is_recorded) co_return std::nullopt;
  ++auditor->rejected_requests;
  co_return status_response(*ctx, api::internal_error("failed to store audit event"));
}

}  // namespace

filters::Verdict filters::audit(ServingState& serving, RequestContext& ctx) {
  const auto& auditor = serving.options.auditor;
  const AuditRule* rule = auditor ? auditor->policy.rule_for(ctx.authenticated_user, ctx.info) : nullptr;
  if (!rule) return std::nullopt;
  ctx.audited = std::make_shared<AuditedRequest>(auditor, *rule, ctx);
  ctx.audited->record(ctx, AuditStage::kRequestReceived);
  return std::nullopt;
}

filters::Verdict filters::wait_for_audit(ServingState& serving, RequestContext& ctx) {
  if (!ctx.audited || !ctx.audited->must_wait()) return std::nullopt;
  return refuse_unless_recorded(serving.options.auditor.get(), &ctx);
}

void audit_answer(const std::shared_ptr<Auditor>& auditor, RequestContext& ctx, const http::Response& response) {
  if (ctx.audited) return ctx.audited->note_response(ctx, response);
  if (!auditor || response.code != 401) return;
  // Such a request has not reached the filter. Kubernetes gives it a single event, of this stage.
  if (const AuditRule* rule = auditor->policy.rule_for(ctx.authenticated_user, ctx.info)) {
    ctx.audited = std::make_shared<AuditedRequest>(auditor, *rule, ctx);
    ctx.audited->note_failure(Status(401, "Unauthorized", failed_authentication_text(ctx.request)));
    ctx.audited->record(ctx, AuditStage::kResponseStarted, /*is_last=*/true);
  }
}

void audit_delivery(const std::shared_ptr<RequestContext>& ctx, http::Response& response) {
  if (!ctx->audited) return;
  ctx->audited->is_delivered = true;
  if (ctx->info.is_long_running()) ctx->audited->record(*ctx, AuditStage::kResponseStarted);
  if (auto* reader = std::get_if<std::unique_ptr<http::BodyReader>>(&response.body)) {
    *reader = std::make_unique<AuditedReader>(ctx, std::move(*reader));
  } else if (auto* duplex = std::get_if<std::unique_ptr<http::Duplex>>(&response.body)) {
    *duplex = std::make_unique<AuditedDuplex>(ctx, std::move(*duplex));
  } else {
    ctx->audited->record(*ctx, AuditStage::kResponseComplete);
  }
}

void audit_panic(const RequestContext& ctx) {
  if (!ctx.audited) return;
  ctx.audited->note_failure(Status(500, "InternalError", "APIServer panic'd"));
  ctx.audited->record(ctx, AuditStage::kPanic);
}

void audit_if_cancelled(const RequestContext& ctx) {
  if (!ctx.audited || ctx.audited->is_delivered) return;
  ctx.audited->note_failure(Status(504, "Timeout", "the request was cancelled; it may still have taken effect"));
  ctx.audited->record(ctx, AuditStage::kResponseComplete);
}

}  // namespace kubeloop::apiserver
