// What the page can ask of the engine. A call is JSON with the member "call", which names it, and so is its answer:
// {"value": ...} or {"problem": TEXT}. features/playground/page/types.js lists the calls.
#pragma once
#include <string>
#include <string_view>

namespace kubeloop::playground {

// An engine opens one Work at most, and after that takes only the calls "run" and "steps".
std::string answer_call(std::string_view call);

}  // namespace kubeloop::playground
