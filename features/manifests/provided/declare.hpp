// `kubeloop run --declare`: writes what manifests need into .kubeloop.yaml, for the user to review.
#pragma once
#include <string>

#include "features/manifests/provided/needs.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

// The text of a project file with an entry for each need that has no doubt. All of `text` is kept; it may be empty.
// 400 if its layout leaves no safe place for an entry, or a list would exceed its limit. Pure.
Result<std::string> with_declared_needs(std::string text, const Needs& needs);

// Extends or creates the file, and returns the lines that tell the user what was declared and what was not. An empty
// `path` means kProjectFileName. The caller has loaded the file, which checks it. On failure it is unchanged.
Result<std::string> declare_needs(const std::string& path, const Needs& needs);

// The lines with which a failed check points to --declare; "" if that would add nothing. Pure.
std::string declare_hint(const Needs& needs);

}  // namespace kubeloop::simulator
