// `kubeloop run --declare`: writes what manifests need into .kubeloop.yaml, for the user to review.
#pragma once
#include <string>

#include "features/manifests/provided/needs.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

// The text of a project file with an entry for each need that has no doubt, and with `accepted`. `text` may be empty.
// 400 if its layout leaves no safe place for an entry, or a list would exceed its limit. Pure.
Result<std::string> with_declared_needs(std::string text, const Needs& needs,
                                        const std::vector<AcceptedEntry>& accepted);

// The lines that tell the user what was declared in the file `path`, and what was not. Pure.
std::string declaration_summary(const std::string& path, const Needs& needs, const std::vector<LeftOut>& left_out);

// The lines with which a failed check points to --declare; "" if that would add nothing. Pure.
std::string declare_hint(const Needs& needs);

}  // namespace kubeloop::simulator
