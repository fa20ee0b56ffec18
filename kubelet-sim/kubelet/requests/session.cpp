// Connects the streams of a simulated process with a user of kubectl, through a terminal if they ask for one.
#include "kubelet-sim/kubelet/requests/session.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "kubelet-sim/runtime/runtime.hpp"
#include "libs/api/status.hpp"
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// As the kubelet sends it: kubectl reads the exit code from the cause.
std::string status_of_exit(int code) {
  nlohmann::ordered_json status = {{"metadata", nlohmann::json::object()}, {"status", "Success"}};
  if (code != 0) {
    status["status"] = "Failure";
    status["message"] = fmt::format("command terminated with non-zero exit code: exit status {}", code);
    status["reason"] = "NonZeroExitCode";
    nlohmann::ordered_json cause = {{"reason", "ExitCode"}, {"message", std::to_string(code)}};
    status["details"]["causes"].push_back(std::move(cause));
  }
  return status.dump();
}

}  // namespace

std::unique_ptr<UserSession> UserSession::exec(std::shared_ptr<Container> container, const Words& line,
                                               const ChannelRequest& wanted) {
  std::unique_ptr<UserSession> self(new UserSession(container, wanted.has_terminal));
  self->start_error_ = container->has_ended() ? "the container has ended" : exec_error(*container, line.at(0));
  if (!self->start_error_.empty()) return self;
  self->process_ = container->spawn(command_body(line));
  if (!self->process_) {
    self->start_error_ = "resource temporarily unavailable";
    return self;
  }
  Pipe input, output, errors;
  input.reader->is_terminal = output.writer->is_terminal = wanted.has_terminal;
  const auto nowhere = std::make_shared<Stream>();
  self->process_->streams = {input.reader, wanted.has_output ? output.writer : nowhere,
                             wanted.has_terminal ? output.writer
                             : wanted.has_errors ? errors.writer
                                                 : nowhere};
  self->process_->session->is_attended = container->was_entered = true;
  if (wanted.has_input) self->input_ = input.writer;
  if (wanted.is_console && wanted.has_terminal && wanted.has_input && wanted.has_output) {
    self->console_ = std::make_shared<UserTerminal>(output.writer, wanted.has_editor);
    self->process_->streams = {self->console_, self->console_, self->console_};
    self->input_ = nullptr;
  }
  self->output_ = output.reader;
  self->errors_ = errors.reader;
  return self;
}

std::unique_ptr<UserSession> UserSession::attach(std::shared_ptr<Container> container, const ChannelRequest& wanted,
                                                 bool closes_input) {
  std::unique_ptr<UserSession> self(new UserSession(container, wanted.has_terminal));
  self->is_attached_ = true;
  self->closes_input_ = closes_input && wanted.has_input;
  self->process_ = container->main();
  self->process_->session->is_attended = container->was_entered = true;
  if (wanted.has_input) self->input_ = container->input;
  // Earlier lines are not shown, but a prompt is.
  const std::size_t last = container->log.position_of_last(1);
  self->log_position_ = container->log.text(last).ends_with('\n') ? container->log.end() : last;
  return self;
}

UserSession::~UserSession() {
  if (!process_) return;
  end_input();
  process_->session->is_attended = false;
  if (!is_attached_ && !process_->exit_code()) container_->signal(*process_->session, SIGKILL);
}

void UserSession::receive(std::string_view input) {
  if (console_ && console_->type(input)) container_->signal(*process_->session, SIGINT);
  if (!input_ || input.empty() || process_->exit_code()) return;
  if (!has_terminal_) return void(input_->put(input, WallTime()));
  for (const auto& entry : terminal_.type(input, echo_)) {
    if (entry.key == Terminal::Key::kInterrupt) {
      container_->signal(*process_->session, SIGINT);
    } else {
      input_->put(entry.key == Terminal::Key::kLine ? entry.line + "\n" : "", WallTime());
    }
  }
  if (!is_attached_) return;
  // As on a real node, the log has what was typed at the container's own terminal.
  std::erase(echo_, '\r');
  container_->log.append(std::exchange(echo_, ""), false, container_->kernel.clock.wall());
}

void UserSession::receive_about_terminal(Channel channel, std::string_view bytes) {
  constexpr std::size_t kMaxSizeBytes = 100;
  if (console_ && channel == Channel::kEdit) console_->receive_edit_answer(bytes);
  if (!console_ || channel != Channel::kSize) return;
  auto size = nlohmann::json::parse(bytes.substr(0, kMaxSizeBytes), nullptr, false);
  if (size.is_object() && size["Width"].is_number_integer() && size["Height"].is_number_integer())
    console_->resize(size["Width"].get<std::int64_t>(), size["Height"].get<std::int64_t>());
}

bool UserSession::is_full() const {
  if (console_) return console_->has_unread_flood();
  return (input_ && input_->is_full()) || echo_.size() > kPipeBytes;
}

void UserSession::end_input() {
  if (console_) console_->end_input();
  if (is_attached_ && input_ && !closes_input_) has_detached_ = true;
  input_ = nullptr;
  if (closes_input_) container_->input = nullptr;
}

UserSession::Output UserSession::take_output() {
  Output output;
  if (!is_attached_ && process_) {
    output.printed = output_->take().value_or("");
    output.errors = errors_->take().value_or("");
  } else if (auto piece = is_attached_ ? container_->log.next(log_position_) : std::nullopt) {
    (piece->is_error && !has_terminal_ ? output.errors : output.printed) = std::move(piece->text);
  }
  if (has_terminal_) output.printed = std::exchange(echo_, "") + for_terminal(output.printed);
  if (console_ && output.empty()) output.edit_request = console_->take_edit_request();
  return output;
}

std::optional<std::string> UserSession::final_status() const {
  if (!process_)
    return api::status_json(api::internal_error("error executing command in container: " + exec_failure(start_error_)));
  if (!process_->exit_code() && !has_detached_) return std::nullopt;
  return status_of_exit(is_attached_ ? 0 : *process_->exit_code());  // the pod's status has that of the container
}

void UserSession::watch(const std::shared_ptr<Waiter>& waiter) {
  for (const auto& stream : {input_, output_, errors_, StreamPointer(console_)}) {
    if (stream) stream->watch(waiter);
  }
  if (process_) process_->ended.add(waiter);
  if (is_attached_) container_->log.changed.add(waiter);
}

}  // namespace kubeloop::kubelet_sim
