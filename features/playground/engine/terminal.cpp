// Runs the session that `kubeloop ssh` has on a node, without a connection in between.
#include "features/playground/engine/terminal.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "libs/os/kernel/wait_list.hpp"

namespace kubeloop::playground {
namespace {

constexpr Duration kPauseBeforeNewShell = 100ms;
constexpr Duration kTimePerByte = 2us;  // so that a program that prints without end does not keep the engine busy
constexpr kubelet_sim::ChannelRequest kWholeTerminal{
    .has_input = true, .has_output = true, .has_terminal = true, .is_console = true, .has_editor = true};

}  // namespace

awaitable<void> LearnerTerminal::run() {
  const kubelet_sim::Words shell{"bash"};
  const auto waiter = std::make_shared<kubelet_sim::SignalWaiter>();
  for (;;) {
    session_ = kubelet_sim::UserSession::exec(system_, shell, kWholeTerminal);
    send_size();
    for (auto piece = session_->take_output(); !piece.empty() || !session_->final_status();
         piece = session_->take_output()) {
      edit_bytes_ += piece.edit_request;
      if (auto request = kubelet_sim::take_edit_message(edit_bytes_)) {
        edit_request_ = std::move(request);
        listener_.on_edit_request();
      }
      show(piece.printed);
      if (piece.empty()) {
        session_->watch(waiter);
        co_await waiter->signal.wait();
      } else {
        co_await sleep_for(env_, kTimePerByte * std::ssize(piece.printed));
      }
    }
    edit_request_.reset();
    const auto status = nlohmann::json::parse(*session_->final_status());
    const std::string code = status.value("/details/causes/0/message"_json_pointer, "0");
    const char* cause =
        code == "139" ? " (the recursion is too deep)" : code == "137" ? " (killed, or out of memory)" : "";
    show(fmt::format("\r\n[The shell has ended with exit code {}{}. This is a new one.]\r\n", code, cause));
    co_await sleep_for(env_, kPauseBeforeNewShell);
  }
}

void LearnerTerminal::show(const std::string& text) {
  output_ += text;
  output_hash_ = fnv1a(text, output_hash_);
  if (output_.size() > 2 * kMaxKeptOutput) output_.erase(0, output_.size() - kMaxKeptOutput);
  has_printed_line_ |= text.contains('\n');
  if (!text.empty() && !text.ends_with('\n') && std::exchange(has_printed_line_, false)) listener_.on_prompt();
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

void LearnerTerminal::finish_edit(std::optional<std::string> text) {
  const auto request = std::exchange(edit_request_, std::nullopt);
  if (!request) return;
  const kubelet_sim::EditMessage answer{"", "", std::move(text).value_or(request->text)};
  session_->receive_about_terminal(kubelet_sim::Channel::kEdit, kubelet_sim::encode_edit_message(answer));
}

}  // namespace kubeloop::playground
