// Keeps one batch under way at a time, and gives each caller its part of the response.
#include "libs/client/batching_transport.hpp"

#include "libs/http/batch.hpp"

namespace kubeloop::client {
namespace {

constexpr std::size_t kBatchBytes = 512 << 10;  // a batch ends with the request that passes this

}  // namespace

BatchingTransport::BatchingTransport(Env env, http::Transport& hub) : env_(std::move(env)), hub_(hub), tasks_(env_) {}

awaitable<Result<http::Response>> BatchingTransport::send(http::Request request) {
  // A status from the scheduler must not arrive after its binding of that pod.
  const bool may_wait = request.method == "POST" || request.headers.get("Kubeloop-Actor").starts_with("kubelet-sim/");
  const bool is_eligible = may_wait && request.body.size() < kBatchBytes && http::may_be_batched(request);
  // Decided before counting, so that is_gathering() has told the caller what happens.
  const bool goes_in_batch = is_eligible && is_gathering() && waiting_.size() < kMaxWaitingRequests;
  if (is_eligible) count_request();
  return goes_in_batch ? send_in_batch(std::move(request)) : hub_.send(std::move(request));
}

bool BatchingTransport::is_gathering() const {
  const Instant now = env_.clock.now();
  return now >= paused_until_ && (is_sending_ || now < busy_until_);
}

void BatchingTransport::count_request() {
  const Instant now = env_.clock.now();
  if (now - counted_since_ >= 1s) {
    counted_since_ = now;
    count_ = 0;
  }
  if (++count_ > kBusyRate) busy_until_ = now + 1s;
}

awaitable<Result<http::Response>> BatchingTransport::send_in_batch(http::Request request) {
  const auto call = std::make_shared<Call>();
  call->request = std::move(request);
  waiting_.push_back(call);
  if (waiting_.size() == http::kMaxBatchRequests) full_.notify();
  if (!std::exchange(is_sending_, true)) tasks_.spawn("batches", send_waiting());
  co_await call->done.wait();
  if (call->must_go_alone) co_return co_await hub_.send(std::move(call->request));
  co_return std::move(call->response);
}

awaitable<void> BatchingTransport::send_waiting() {
  while (!waiting_.empty() && is_gathering()) {
    if (waiting_.size() < http::kMaxBatchRequests) co_await full_.wait_until(env_, env_.clock.now() + kBatchDelay);
    Calls calls;
    std::string body;
    for (; !waiting_.empty() && calls.size() < http::kMaxBatchRequests && body.size() < kBatchBytes;
         waiting_.pop_front()) {
      // A caller that has been cancelled may have lost its right to write.
      if (waiting_.front().use_count() == 1) continue;
      http::append_to_batch(body, waiting_.front()->request);
      calls.push_back(std::move(waiting_.front()));
    }
    if (calls.empty()) continue;
    const auto answered = std::make_shared<Signal>();
    tasks_.spawn("batch", send_batch(std::move(calls), std::move(body), answered));
    const bool is_in_time = co_await answered->wait_until(env_, env_.clock.now() + kSlowBatch);
    if (!is_in_time) paused_until_ = env_.clock.now() + kPauseAfterSlowBatch;
  }
  for (const auto& call : std::exchange(waiting_, {})) {
    call->must_go_alone = true;
    call->done.notify();
  }
  is_sending_ = false;
}

awaitable<void> BatchingTransport::send_batch(Calls calls, std::string body, std::shared_ptr<Signal> answered) {
  http::Request request("POST", std::string(http::kBatchPath));
  request.headers.add("User-Agent", std::string(calls[0]->request.headers.get("User-Agent")));
  request.headers.add("Content-Type", http::kBatchType);
  request.body = std::move(body);
  const auto answer = co_await hub_.send(std::move(request));
  // A server that refuses the batch has handled none of it. kube-apiserver answers 403 or 404.
  const bool is_refused = answer && answer->code / 100 == 4;
  if (is_refused && answer->code != 401 && answer->code != 429) paused_until_ = Instant::max();
  Result<std::vector<http::Response>> responses;
  if (answer && answer->code == 200) responses = http::read_batched_responses(answer->text());
  const bool is_complete = responses && responses->size() == calls.size();
  for (std::size_t i = 0; i < calls.size(); ++i) {
    Call& call = *calls[i];
    call.must_go_alone = is_refused;
    if (is_complete) call.response = std::move((*responses)[i]);
    if (!is_complete) call.response = failure(503, "ServiceUnavailable", "the API server did not answer the batch");
    if (!answer) call.response = failure(answer.error());
    call.done.notify();
  }
  answered->notify();
}

}  // namespace kubeloop::client
