// The syntax of an image reference, [HOST[:PORT]/]PATH[:TAG][@DIGEST], as the kubelet and kubectl check it.
#pragma once
#include <string>
#include <string_view>

namespace kubeloop::kubelet_sim {

// Checks the syntax alone, as `kubectl run` does.
bool is_image_reference(std::string_view text);

// Also checks the length of the path, and the digest. Returns the kubelet's message, or "" for a valid reference.
std::string image_reference_error(std::string_view text);

}  // namespace kubeloop::kubelet_sim
