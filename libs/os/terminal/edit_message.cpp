// A message is its three parts in base64, with a space between them and a line break at the end.
#include "libs/os/terminal/edit_message.hpp"

#include <utility>

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

std::string encode_edit_message(const EditMessage& message) {
  return concatenated({crypto::base64_encode(message.editor), " ", crypto::base64_encode(message.name), " ",
                       crypto::base64_encode(message.text), "\n"});
}

std::optional<EditMessage> take_edit_message(std::string& received) {
  const auto end = received.find('\n');
  if (end == std::string::npos && received.size() <= kMaxEditMessageBytes) return std::nullopt;
  const std::string line = received.substr(0, end);
  received.erase(0, line.size() + 1);
  EditMessage malformed{"the message is malformed", "", ""};
  const auto parts = split(line, ' ');
  if (parts.size() != 3) return malformed;
  const auto editor = crypto::base64_decode(parts[0]);
  const auto name = crypto::base64_decode(parts[1]);
  auto text = crypto::base64_decode(parts[2]);
  if (!editor || !name || !text || text->size() > kMaxEditedBytes) return malformed;
  return EditMessage{*editor, *name, std::move(*text)};
}

}  // namespace kubeloop::kubelet_sim
