// Opens the user's own editor for `vi` or `nano` on a node. The node is not trusted: it chooses among three fixed
// programs and gives a text, and of its file name only letters and digits reach the host.
#pragma once
#include <filesystem>
#include <optional>
#include <string>

#include "features/toolbox/commands/program_at_terminal.hpp"
#include "libs/os/terminal/edit_message.hpp"

namespace kubeloop::cli {

// The name of the copy. It never begins with a dot or a dash, and never ends so that Vim would unpack or run it. Pure.
std::string name_of_edited_copy(std::string_view name);

// One run of the editor, on a copy in a private directory.
class HostEdit {
 public:
  explicit HostEdit(const kubelet_sim::EditMessage& request);
  // Waits for an editor that still runs. Removes the copy, unless it has a text that poll() has not returned; then it
  // tells the user where that is.
  ~HostEdit();
  HostEdit(const HostEdit&) = delete;

  // Returns the next answer for the node, if there is one yet: a text that was just saved, with the name kEditGoesOn,
  // or the last answer, after which it must not be called again. Does not block.
  std::optional<kubelet_sim::EditMessage> poll();

 private:
  // Returns why the editor does not run, or "".
  std::string start(const kubelet_sim::EditMessage& request);
  kubelet_sim::EditMessage read_copy() const;

  using Version = std::pair<std::filesystem::file_time_type, std::uintmax_t>;  // of the copy: its time and size
  std::filesystem::path folder_, copy_;
  std::string refusal_, sent_text_;
  Version seen_version_, sent_version_;
  std::optional<ProgramAtTerminal> editor_;
};

}  // namespace kubeloop::cli
