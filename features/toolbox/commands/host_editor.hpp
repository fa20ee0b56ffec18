// Opens the user's own editor for `vi` or `nano` on a node. The node is not trusted: it chooses among three fixed
// programs and gives a text, and of its file name only letters and digits reach the host.
#pragma once
#include <string>

#include "libs/os/terminal/edit_message.hpp"

namespace kubeloop::cli {

// The name of the copy. It never begins with a dot or a dash, and never ends so that Vim would unpack or run it. Pure.
std::string name_of_edited_copy(std::string_view name);

// Blocks until the editor has ended. The copy lies in a private folder, which is removed afterwards.
kubelet_sim::EditMessage edit_on_host(const kubelet_sim::EditMessage& request);

}  // namespace kubeloop::cli
