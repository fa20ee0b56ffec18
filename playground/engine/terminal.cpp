// Runs the session that `kubeloop ssh` has on a node, without a connection in between.
#include "playground/engine/terminal.hpp"

#include <fmt/format.h>

#include "libs/os/kernel/wait_list.hpp"

namespace kubeloop::playground {
namespace {

constexpr Duration kPauseBeforeNewShell = 100ms;
constexpr kubelet_sim::ChannelRequest kWholeTerminal{
    .has_input = true, .has_output = true, .has_terminal = true, .is_console = true, .has_editor = true};

}  // namespace

awaitable<void> LearnerTerminal::run() {
  const kubelet_sim::Words shell{"bash"};
  const auto waiter = std::make_shared<kubelet_sim::SignalWaiter>();
  for (;;) {
    session_ = kubelet_sim::UserSession::exec(system_, shell, kWholeTerminal);
    send_size();
    for (drain(); !session_->final_status(); drain()) {
      session_->watch(waiter);
      co_await waiter->signal.wait();
    }
    edit_request_.reset();
    co_await sleep_for(env_, kPauseBeforeNewShell);
  }
}

void LearnerTerminal::drain() {
  for (auto piece = session_->take_output(); !piece.empty(); piece = session_->take_output()) {
    output_ += piece.printed;
    output_hash_ = fnv1a(piece.printed, output_hash_);
    if (output_.size() > 2 * kMaxKeptOutput) output_.erase(0, output_.size() - kMaxKeptOutput);
    if (piece.printed.contains('\n')) on_line_();
    edit_bytes_ += piece.edit_request;
    if (auto request = kubelet_sim::take_edit_message(edit_bytes_)) edit_request_ = std::move(request);
  }
}

void LearnerTerminal::type(std::string_view keys) {
  if (session_ && (!session_->is_full() || keys == "\x03")) session_->receive(keys);
}

void LearnerTerminal::resize(int columns, int rows) {
  size_ = fmt::format(R"({{"Width":{},"Height":{}}})", columns, rows);
  if (session_) send_size();
}

void LearnerTerminal::send_size() {
  session_->receive_about_terminal(kubelet_sim::Channel::kSize, size_);
}

void LearnerTerminal::finish_edit(std::string text) {
  if (!std::exchange(edit_request_, std::nullopt)) return;
  const bool fits = text.size() <= kubelet_sim::kMaxEditedBytes;
  const kubelet_sim::EditMessage answer{fits ? "" : "the text is larger than 1 MiB, so the file stays as it was", "",
                                        fits ? std::move(text) : ""};
  session_->receive_about_terminal(kubelet_sim::Channel::kEdit, kubelet_sim::encode_edit_message(answer));
}

}  // namespace kubeloop::playground
