// A packed text is its size, then steps: some bytes of its own, followed by a piece of the examples.
#include "libs/base/text_packer.hpp"

#include <algorithm>
#include <cstring>

#include "libs/base/invariant.hpp"

namespace kubeloop {
namespace {

constexpr std::size_t kPackedWord = sizeof(std::uint64_t);  // also the shortest piece
constexpr int kPlaceBits = 13;

struct PackedStep {
  std::uint16_t own_length, example_at, example_length;
};
using PackedSize = std::uint16_t;

template <class T>
T read_unaligned(const char* at) {
  T value{};
  std::memcpy(&value, at, sizeof value);
  return value;
}

std::size_t place_of_word(const char* at) {
  return (read_unaligned<std::uint64_t>(at) * 0x9e3779b97f4a7c15) >> (64 - kPlaceBits);
}

std::size_t common_length(std::string_view a, std::string_view b) {
  const std::size_t most = std::min(a.size(), b.size());
  std::size_t length = 0;
  while (length + kPackedWord <= most &&
         read_unaligned<std::uint64_t>(&a[length]) == read_unaligned<std::uint64_t>(&b[length])) {
    length += kPackedWord;
  }
  while (length < most && a[length] == b[length]) ++length;
  return length;
}

// Calls `take(step, own bytes)` for each step. Returns the end of the last.
template <class Take>
const char* for_each_packed_step(const char* at, Take take) {
  std::size_t left = read_unaligned<PackedSize>(at);
  for (at += sizeof(PackedSize); left > 0;) {
    const auto step = read_unaligned<PackedStep>(at);
    take(step, at + sizeof step);
    at += sizeof step + step.own_length;
    left -= std::size_t{step.own_length} + step.example_length;
  }
  return at;
}

}  // namespace

std::size_t PackedText::size() const {
  return read_unaligned<PackedSize>(steps_.get());
}

void PackedText::unpack_to(char* out) const {
  for_each_packed_step(steps_.get(), [&](PackedStep step, const char* own) {
    out = std::copy_n(own, step.own_length, out);
    out = std::copy_n(examples_->data() + step.example_at, step.example_length, out);
  });
}

std::size_t PackedText::packed_size() const {
  return static_cast<std::size_t>(for_each_packed_step(steps_.get(), [](PackedStep, const char*) {}) - steps_.get());
}

void TextPacker::add_step(std::string_view own, std::size_t example_at, std::size_t example_length) {
  const PackedStep step{static_cast<std::uint16_t>(own.size()), static_cast<std::uint16_t>(example_at),
                        static_cast<std::uint16_t>(example_length)};
  steps_.append(reinterpret_cast<const char*>(&step), sizeof step).append(own);
}

void TextPacker::find_steps(std::string_view text) {
  const std::string_view examples = *examples_;
  std::size_t done = 0;     // all before it is in steps
  std::size_t resumes = 0;  // where the last piece has ended in the examples
  for (std::size_t at = 0; at + kPackedWord <= text.size();) {
    // What differs, such as a uid or a time, mostly has the same length in the example.
    std::size_t from = resumes + (at - done);
    auto fits = [&] {
      return from + kPackedWord <= examples.size() &&
             read_unaligned<std::uint64_t>(&examples[from]) == read_unaligned<std::uint64_t>(&text[at]);
    };
    if (!fits()) from = places_[place_of_word(&text[at])];
    if (!fits()) {
      ++at;
      continue;
    }
    const std::size_t length = common_length(text.substr(at), examples.substr(from));
    add_step(text.substr(done, at - done), from, length);
    done = at += length;
    resumes = from + length;
  }
  if (done < text.size()) add_step(text.substr(done), 0, 0);
}

void TextPacker::add_example(std::string_view text) {
  if (examples_->size() + text.size() > kExampleBytes) examples_ = std::make_shared<std::string>();
  const std::size_t begin = examples_->size();
  examples_->append(text);
  for (std::size_t at = 0; at + kPackedWord <= text.size(); ++at) {
    places_[place_of_word(&text[at])] = static_cast<std::uint16_t>(begin + at);
  }
  add_step("", begin, text.size());
}

PackedText TextPacker::pack(std::string_view text) {
  must_hold(text.size() <= kLongestText, "only short texts are packed");
  if (!examples_) {
    examples_ = std::make_shared<std::string>();
    places_.resize(std::size_t{1} << kPlaceBits);
  }
  const auto size = static_cast<PackedSize>(text.size());
  steps_.assign(reinterpret_cast<const char*>(&size), sizeof size);
  find_steps(text);
  // Somewhat more than what makes one pod or event differ from the next.
  const std::size_t most = 320 + text.size() / 12;
  if (steps_.size() > most) {
    steps_.resize(sizeof size);
    add_example(text);
  }
  PackedText packed;
  packed.examples_ = examples_;
  packed.steps_ = std::make_unique_for_overwrite<char[]>(steps_.size());
  steps_.copy(packed.steps_.get(), steps_.size());
  return packed;
}

}  // namespace kubeloop
