// Keeps what the user has typed, and hands it out as lines or as keys. Passes texts to their editor and back.
#include "libs/os/terminal/user_terminal.hpp"

#include <algorithm>

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::int64_t kLeastTerminalSize = 4, kMostTerminalSize = 1000;
constexpr std::size_t kLongestKeyBytes = 8;

// How many bytes the first key has; 0 if it is not complete.
std::size_t first_key_size(std::string_view typed) {
  if (typed.empty()) return 0;
  if (typed[0] != '\x1b') {
    const auto size = static_cast<std::size_t>(std::clamp(std::countl_one(static_cast<unsigned char>(typed[0])), 1, 4));
    return typed.size() < size ? 0 : size;
  }
  if (typed.size() < 2) return 0;
  if (typed[1] != '[' && typed[1] != 'O') return 2;
  const auto last = typed.find_first_not_of("0123456789;", 2);
  if (last < kLongestKeyBytes) return last + 1;
  return typed.size() < kLongestKeyBytes ? 0 : kLongestKeyBytes;
}

}  // namespace

UserTerminal::UserTerminal(StreamPointer screen, bool has_editor)
    : screen_(std::move(screen)), has_editor_(has_editor) {
  is_terminal = true;
}

std::shared_ptr<UserTerminal> UserTerminal::of(const StreamPointer& stream) {
  return std::dynamic_pointer_cast<UserTerminal>(stream);
}

bool UserTerminal::type(std::string_view bytes) {
  const auto interrupt = bytes.rfind('\x03');
  if (interrupt != std::string_view::npos) {
    bytes.remove_prefix(interrupt + 1);
    typed_.clear();
    lines_ = Terminal();
    if (!screen_->is_full()) screen_->put("^C\n", WallTime());
  }
  for (char c : bytes) {
    const bool follows_return = std::exchange(was_return_, c == '\r');
    if (c != '\n' || !follows_return) typed_ += c == '\n' ? '\r' : c;
  }
  changed_.notify();
  return interrupt != std::string_view::npos;
}

void UserTerminal::end_input() {
  has_ended_ = true;
  changed_.notify();
}

void UserTerminal::resize(std::int64_t new_columns, std::int64_t new_rows) {
  if (new_columns < kLeastTerminalSize || new_rows < kLeastTerminalSize) return;
  columns = static_cast<std::size_t>(std::min(new_columns, kMostTerminalSize));
  rows = static_cast<std::size_t>(std::min(new_rows, kMostTerminalSize));
}

void UserTerminal::watch(const std::shared_ptr<Waiter>& waiter) {
  screen_->watch(waiter);
  changed_.add(waiter);
}

std::optional<std::string> UserTerminal::next_piece() {
  std::vector<Terminal::Entry> entries;
  std::string shown;
  std::size_t taken = 0;
  while (entries.empty() && taken < typed_.size()) entries = lines_.type({&typed_[taken++], 1}, shown);
  typed_.erase(0, taken);
  std::erase(shown, '\r');
  if (!shown.empty()) screen_->put(shown, WallTime());
  if (taken > 0) changed_.notify();
  if (!entries.empty()) return entries[0].key == Terminal::Key::kLine ? entries[0].line + "\n" : "";
  if (has_ended_) return "";
  return std::nullopt;
}

std::optional<std::string> UserTerminal::take_key() {
  const std::size_t size = first_key_size(typed_);
  if (size == 0) return has_ended_ ? std::optional<std::string>("") : std::nullopt;
  std::string key = typed_.substr(0, size);
  typed_.erase(0, size);
  changed_.notify();
  return key;
}

std::optional<std::string> UserTerminal::read_key(Process& process) {
  process.work(kCommandCost);
  const bool was_interruptible = std::exchange(process.is_interruptible, true);
  std::optional<std::string> key;
  while (process.pending.none() && !(key = take_key())) process.wait(changed_);
  process.is_interruptible = was_interruptible;
  return key;
}

void UserTerminal::receive_edit_answer(std::string_view bytes) {
  if (!is_editing_) return;
  edit_bytes_ += bytes;
  while (auto answer = take_edit_message(edit_bytes_)) {
    if (answer->editor.empty() && answer->name == kEditGoesOn) {
      saved_text_ = std::move(answer->text);
    } else {
      edit_answer_ = std::move(answer);
      is_editing_ = false;
      edit_bytes_.clear();
    }
    changed_.notify();
  }
}

std::expected<std::string, std::string> UserTerminal::edit(Process& process, const EditMessage& request,
                                                           const OnSave& on_save) {
  if (request.text.size() > kMaxEditedBytes) return std::unexpected("a file above 1 MiB cannot be edited");
  if (is_editing_) return std::unexpected("another file is being edited");
  is_editing_ = true;
  edit_answer_.reset();
  saved_text_.reset();
  edit_request_ = encode_edit_message(request);
  changed_.notify();
  while (saved_text_ || (!edit_answer_ && !has_ended_)) {
    if (const auto saved = std::exchange(saved_text_, std::nullopt)) {
      on_save(*saved);
    } else {
      process.wait(changed_);
    }
  }
  auto answer = std::exchange(edit_answer_, std::nullopt);
  if (!answer) return std::unexpected("the terminal is closed");
  if (!answer->editor.empty()) return std::unexpected(answer->editor);
  return std::move(answer->text);
}

}  // namespace kubeloop::kubelet_sim
