// Compresses gzip files, and decompresses them up to a limit. Pure.
#pragma once
#include <string>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::archive {

// `packed` has less than 4 GiB. Errors, without a file name: 413 when the result would have more than `max_bytes`, 400
// for damaged data.
Result<std::string> gunzip(std::string_view packed, std::size_t max_bytes);
std::string gzip(std::string_view bytes);

}  // namespace kubeloop::archive
