// The file in which a lab hands its containers over to kubelet-sim (--resume): CBOR, with a format mark.
#pragma once
#include <string>

#include "libs/base/result.hpp"
#include "libs/os/kernel/files.hpp"

#include <nlohmann/json_fwd.hpp>

namespace kubeloop::kubelet_sim {

// The bytes of the snapshot; empty when there is no such file. 400 when it is damaged or has a newer format.
Result<std::string> read_snapshot(const std::string& path);

// A tree of files. What is made on demand is not kept, nor what lies too deep; it is saved as null.
bool is_kept(const File& file, int depth);
nlohmann::json saved_file(File& file, int depth = 0);
// Changes the files in place, since processes may have them open. Throws if `saved` is damaged.
void restore_file(File& file, const nlohmann::json& saved);

}  // namespace kubeloop::kubelet_sim
