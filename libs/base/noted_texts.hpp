// The list of what this process has read that its output must hide, and of what its output must still show. Whoever
// reads an input notes its texts here, before anything can quote them; whoever prints masks by this list. Nothing is
// noted until a program asks for it. Thread-safe.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop {

// Shorter values are not hidden: they occur by chance, and the garbled output would give them away.
inline constexpr std::size_t kShortestMaskedValue = 6;  // bytes, without white space

struct NotedText {
  bool is_confidential = false;
  std::string text;
};

void set_noting_texts(bool is_on);
bool is_noting_texts();

// A value from a Secret, a values file, a parameter, a generator or a password flag.
void note_confidential(std::string_view value);
// A path, the name of an object or a field, or an image reference. It stays visible, whatever values it contains.
void note_public(std::string_view name);

// The list only grows, and has each text once.
std::size_t noted_text_count();
std::vector<NotedText> noted_texts_from(std::size_t first);

}  // namespace kubeloop
