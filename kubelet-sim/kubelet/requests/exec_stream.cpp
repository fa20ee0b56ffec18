// The connection of `kubectl exec` or `kubectl attach`: passes what the client types to a session, and what that prints
// to the client. Whoever is faster has to wait, so that a session of any length takes little memory.
#include "kubelet-sim/kubelet/requests/session.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// While the client has to wait, nobody reads its connection. Only a write shows then that it has vanished.
constexpr Duration kProbeInterval = 2s;
// kubectl reads a WebSocket before it has set up its streams, and discards what comes in between ("Unknown stream id").
// The protocol has no sign for that moment, so we take about as long as a real runtime takes to start a command.
constexpr Duration kFirstOutputAfter = 100ms;

class ExecStream final : public http::Duplex {
 public:
  ExecStream(Env env, std::unique_ptr<Channels> channels, std::unique_ptr<UserSession> session)
      : env_(std::move(env)), channels_(std::move(channels)), session_(std::move(session)) {}

  awaitable<Result<std::string>> read() override {
    while (session_ && env_.clock.now() < first_output_at_) co_await reader_->signal.wait_until(env_, first_output_at_);
    while (session_) {
      collect();
      if (!out_.empty() || !session_) break;
      session_->watch(reader_);
      const bool is_woken = co_await reader_->signal.wait_until(env_, env_.clock.now() + kProbeInterval);
      if (!is_woken && session_ && session_->is_full()) channels_->ping(out_);
    }
    writer_->wake();
    co_return std::exchange(out_, {});
  }

  awaitable<Result<void>> write(std::string bytes) override {
    if (!session_) co_return Result<void>();
    for (const auto& input : channels_->read(bytes, out_)) {
      if (input.channel != Channel::kInput) {
        session_->receive_about_terminal(input.channel, input.bytes);
        continue;
      }
      session_->receive(input.bytes);
      if (input.is_end) session_->end_input();
    }
    if (channels_->is_closed()) close();
    reader_->wake();
    while (session_ && (session_->is_full() || out_.size() > kPipeBytes)) {
      session_->watch(writer_);
      co_await writer_->signal.wait();
    }
    co_return Result<void>();
  }

  void close() override {
    session_ = nullptr;
    reader_->wake();
    writer_->wake();
  }

 private:
  void collect() {
    if (!channels_->is_open()) return;
    if (!std::exchange(has_begun_, true)) channels_->begin(out_);
    const auto output = session_->take_output();
    if (!output.printed.empty()) channels_->write(Channel::kOutput, output.printed, out_);
    if (!output.errors.empty()) channels_->write(Channel::kErrors, output.errors, out_);
    if (!output.edit_request.empty()) channels_->write(Channel::kEdit, output.edit_request, out_);
    if (const auto status = session_->final_status(); status && output.empty()) {
      channels_->finish(*status, out_);
      close();
    }
  }

  Env env_;
  Instant first_output_at_ = env_.clock.now() + kFirstOutputAfter;
  std::unique_ptr<Channels> channels_;
  std::unique_ptr<UserSession> session_;  // null: all is over
  std::string out_;
  bool has_begun_ = false;
  std::shared_ptr<SignalWaiter> reader_ = std::make_shared<SignalWaiter>(), writer_ = std::make_shared<SignalWaiter>();
};

}  // namespace

std::unique_ptr<http::Duplex> exec_stream(const Env& env, std::unique_ptr<Channels> channels,
                                          std::unique_ptr<UserSession> session) {
  return std::make_unique<ExecStream>(env.child("exec"), std::move(channels), std::move(session));
}

}  // namespace kubeloop::kubelet_sim
