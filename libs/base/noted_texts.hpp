// The list of what this process has read that its output must hide, and of what its output must still show. Whoever
// reads an input notes its texts here, before anything can quote them; whoever prints masks by this list. Nothing is
// noted until a program asks for it. Thread-safe.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop {

// Shorter values are not hidden: they occur by chance, and the garbled output would give them away.
inline constexpr std::size_t kShortestMaskedValue = 6;  // bytes, without white space

// A name stays visible whatever it contains. A setting does so too, unless it contains a credential.
enum class NotedAs : std::uint8_t {
  kCredential,  // from a Secret, a generator, a password flag or a URL
  kValue,       // from a values file or a parameter, which may have credentials among others
  kSetting,     // in a typed field of a built-in kind
  kName,        // a path, the name of an object or a field, or an image reference
};

struct NotedText {
  NotedAs kind = NotedAs::kCredential;
  std::string text;
};

void set_noting_texts(bool is_on);
bool is_noting_texts();

void note_text(NotedAs kind, std::string_view text);
inline void note_public(std::string_view name) {
  note_text(NotedAs::kName, name);
}

// The list only grows, and has each text once.
std::size_t noted_text_count();
std::vector<NotedText> noted_texts_from(std::size_t first);

}  // namespace kubeloop
