// The module's only export for the page. It takes the bytes in Module.call, and leaves a text in Module.answer, so
// that no pointer crosses the border.
#include <emscripten.h>

#include <string>

#include "features/playground/engine/calls.hpp"
#include "features/register.hpp"

// clang-format off
EM_JS(int, size_of_call, (), { return Module["call"].length; });
EM_JS(void, copy_call, (char* to), { HEAPU8.set(Module["call"], Number(to)); });
EM_JS(void, give_answer, (const char* text, int size), {
  Module["answer"] = new TextDecoder().decode(HEAPU8.subarray(Number(text), Number(text) + size));
});
// clang-format on

extern "C" EMSCRIPTEN_KEEPALIVE void serve_call() {
  kubeloop::register_features();
  std::string call(static_cast<std::size_t>(size_of_call()), '\0');
  copy_call(call.data());
  const std::string answer = kubeloop::playground::answer_call(call);
  give_answer(answer.data(), static_cast<int>(answer.size()));
}
