// How a node asks `kubeloop ssh` to open the user's editor, and how the text comes back. The messages travel on a
// channel of their own, so nothing that a process prints can be taken for one. Pure.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace kubeloop::kubelet_sim {

inline constexpr char kEditChannel = 5;
inline constexpr std::size_t kMaxEditedBytes = 1 << 20;
inline constexpr std::size_t kMaxEditMessageBytes = 2 * kMaxEditedBytes;
// If a request names its file by an absolute path, the text of the answer may be this mark and a bash command. vi runs
// it in its own directory, and repeats the request with the file's present text, and with "NAME\nEXIT CODE\nOUTPUT" as
// `editor`. The playground's editor implements :w, :r and :! in this way.
inline constexpr std::string_view kEditCommandMark{"\0!", 2};
// The name in an answer that brings a text which the user has saved, while the editor stays open. More answers follow.
inline constexpr std::string_view kEditGoesOn = "saved";

// The receiver must trust none of its parts.
struct EditMessage {
  std::string editor;  // of a request: the name that was typed. Of an answer: why there is no text, or ""
  std::string name;    // of a request: that of the file. Of an answer: kEditGoesOn, or ""
  std::string text;
};

// One line.
std::string encode_edit_message(const EditMessage& message);
// Removes the first line from `received`; nothing while that is not complete. A malformed or overlong line gives a
// message whose `editor` says so.
std::optional<EditMessage> take_edit_message(std::string& received);

}  // namespace kubeloop::kubelet_sim
