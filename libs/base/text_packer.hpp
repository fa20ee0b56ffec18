// Packs texts that resemble each other, such as the pods of a cluster, as references into a few of them. Unpacking is
// about as fast as copying. Single-threaded.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop {

class PackedText {
 public:
  explicit operator bool() const { return steps_ != nullptr; }
  std::size_t size() const;  // of the text
  // Writes size() bytes.
  void unpack_to(char* out) const;
  std::size_t packed_size() const;

 private:
  friend class TextPacker;
  std::shared_ptr<const std::string> examples_;
  std::unique_ptr<char[]> steps_;
};

// A text that resembles none before becomes an example for later ones. A packed text keeps its examples alive, which
// are at most kExampleBytes.
class TextPacker {
 public:
  static constexpr std::size_t kLongestText = std::size_t{16} * 1024;
  static constexpr std::size_t kExampleBytes = std::size_t{63} * 1024;

  // `text` has at most kLongestText bytes.
  PackedText pack(std::string_view text);

 private:
  void find_steps(std::string_view text);
  void add_step(std::string_view own, std::size_t example_at, std::size_t example_length);
  void add_example(std::string_view text);

  std::shared_ptr<std::string> examples_;  // only grows; a full one is replaced
  std::vector<std::uint16_t> places_;      // where eight bytes with this hash last began in the examples
  std::string steps_;
};

}  // namespace kubeloop
