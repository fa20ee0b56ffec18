// Container image names: their normalized form, their parts, pull errors, and rules that give images a behaviour. Pure
// functions. Follows containerd's normalization of references and its error messages.
#pragma once
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

// "nginx" -> "docker.io/library/nginx:latest", "quay.io/a/b@sha256:..." -> itself.
std::string normalized_image(std::string_view image);
// The last part of the repository: "docker.io/library/nginx:1.27" -> "nginx".
std::string short_image_name(std::string_view image);
// The tag, "latest" when there is none, "" for a digest.
std::string image_tag(std::string_view image);
// "docker.io/library/nginx@sha256:<64 hex>": derived from the full name, so it is the same in every run.
std::string image_digest(std::string_view image);
// Returns "" for a valid reference, otherwise the parser's error message ("repository name (library/NGINX) must be
// lowercase").
std::string image_name_error(std::string_view image);

enum class PullError { kNone, kNotFound, kDenied, kTimeout };
// The error message of a failed pull, as the kubelet reports it.
std::string pull_error_text(PullError error, std::string_view image);

// How the containers of some images behave, as written in a scenario. Overrides the table of known images and the
// commands; a pod's annotations override it.
struct ImageRule {
  std::string image;                         // a pattern: * matches any text, ? one character
  std::map<std::string, std::string> texts;  // by behaviour_names()
};
using ImageRules = std::vector<ImageRule>;

// The settings that a rule may contain, sorted.
const std::vector<std::string>& behaviour_names();

// Whether the pattern matches the image as written in the pod, or its last part with the tag ("web:latest" for
// "registry.example/team/web").
bool matches_image(std::string_view pattern, std::string_view image);

}  // namespace kubeloop::kubelet_sim
