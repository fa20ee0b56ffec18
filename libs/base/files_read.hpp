// Which files this process has read with the functions of user_file.hpp, so that it does not overwrite one of them.
// Files are known by device and inode: a link, another spelling or a redirection of stdin makes no difference.
#pragma once
#include <string>

namespace kubeloop {

bool has_read_file(const std::string& path);

}  // namespace kubeloop
