// The terminal of `kubeloop ssh`: one stream that is the input and the output of the session's processes. What is typed
// waits until somebody reads it, as whole lines through the stream or key by key, and is shown only then. So pasted
// text reaches the program that it is meant for.
#pragma once
#include <deque>
#include <expected>
#include <functional>

#include "libs/os/kernel/process.hpp"
#include "libs/os/terminal/edit_message.hpp"
#include "libs/os/terminal/terminal.hpp"

namespace kubeloop::kubelet_sim {

class UserTerminal final : public Stream {
 public:
  // `screen` gets all that is shown. `has_editor`: the client answers on kEditChannel.
  UserTerminal(StreamPointer screen, bool has_editor);
  // Null if the stream is something else.
  static std::shared_ptr<UserTerminal> of(const StreamPointer& stream);

  // ---- For the session.
  // Returns whether Ctrl-C is among the bytes. That discards all that was typed before it.
  bool type(std::string_view bytes);
  void end_input();
  bool has_unread_flood() const { return typed_.size() > kPipeBytes; }
  void resize(std::int64_t new_columns, std::int64_t new_rows);
  // The bytes for kEditChannel, and those from it.
  std::string take_edit_request() { return std::exchange(edit_request_, ""); }
  void receive_edit_answer(std::string_view bytes);

  // ---- For the body of a process.
  // A character, or a whole escape sequence; "\r" for Enter. Empty at the end; nothing if a handled signal interrupts.
  std::optional<std::string> read_key(Process& process);
  bool has_editor() const { return has_editor_; }
  // Lets the user change the text in their own editor, and returns it when that has ended. `on_save` gets what they
  // save before that.
  using OnSave = std::function<void(const std::string& text)>;
  std::expected<std::string, std::string> edit(Process& process, const EditMessage& request, const OnSave& on_save);

  Written put(std::string_view bytes, WallTime now) override { return screen_->put(bytes, now); }
  bool is_full() const override { return screen_->is_full(); }
  void watch(const std::shared_ptr<Waiter>& waiter) override;

  std::size_t columns = 80, rows = 24;
  std::deque<std::string> history;  // of the shell's prompt; the newest is last

 private:
  std::optional<std::string> next_piece() override;
  std::optional<std::string> take_key();

  StreamPointer screen_;
  bool has_editor_, has_ended_ = false, was_return_ = false, is_editing_ = false;
  std::string typed_;
  Terminal lines_;
  std::string edit_request_, edit_bytes_;
  std::optional<EditMessage> edit_answer_;
  std::optional<std::string> saved_text_;
  WaitList changed_;
};

}  // namespace kubeloop::kubelet_sim
