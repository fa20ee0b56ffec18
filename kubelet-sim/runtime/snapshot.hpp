// The file in which a lab hands its containers over to kubelet-sim (--resume): CBOR, with a format mark.
#pragma once
#include <string>

#include "libs/base/result.hpp"


namespace kubeloop::kubelet_sim {

// The bytes of the snapshot; empty when there is no such file. 400 when it is damaged or has a newer format.
Result<std::string> read_snapshot(const std::string& path);

}  // namespace kubeloop::kubelet_sim
