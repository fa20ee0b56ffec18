// Finds in the log of a container why it has failed. Pure.
#pragma once
#include "libs/os/images/catalogue.hpp"

namespace kubeloop::kubelet_sim {

inline constexpr std::size_t kFailureLogLines = 20;  // the end of a log that is worth searching

// The need of the image about which this log complains; null if there is none.
const ServerNeed* unmet_need(std::string_view image, std::string_view log);

// The last line that reads like an error, else the last line. If the log `may_have_secrets`, only a line from the table
// of images is returned, or "".
std::string failure_line(std::string_view image, std::string_view log, bool may_have_secrets);

// Hides each token in the text. Nearly every pod has one of its ServiceAccount.
std::string without_tokens(std::string_view text);

}  // namespace kubeloop::kubelet_sim
