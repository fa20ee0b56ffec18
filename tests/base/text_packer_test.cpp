// Texts come back from TextPacker as they were, and similar ones take little room.
#include "libs/base/text_packer.hpp"

#include <doctest/doctest.h>

#include "libs/base/rng.hpp"

namespace kubeloop {
namespace {

std::string unpacked(const PackedText& packed) {
  std::string text(packed.size(), '?');
  packed.unpack_to(text.data());
  return text;
}

std::string random_letters(Rng& rng, std::size_t size, int letters) {
  std::string text;
  while (text.size() < size) text += static_cast<char>(rng.below(letters));
  return text;
}

TEST_CASE("packed texts of any size and content unpack unchanged, also after their examples were replaced") {
  Rng rng(7);
  TextPacker packer;
  std::vector<std::pair<std::string, PackedText>> all;
  std::string text;
  for (int i = 0; i < 2000; ++i) {
    const std::size_t at = rng.below(text.size() + 1);
    text.replace(at, rng.below(40), random_letters(rng, rng.below(40), 256));
    if (i % 20 == 0) text = random_letters(rng, rng.below(i % 3 == 0 ? 20 : 16'000), i % 40 == 0 ? 2 : 256);
    text.resize(i == 7 ? TextPacker::kLongestText : std::min(text.size(), TextPacker::kLongestText));
    all.emplace_back(text, packer.pack(text));
  }
  all.emplace_back("", packer.pack(""));
  for (const auto& [original, packed] : all) REQUIRE(unpacked(packed) == original);
}

TEST_CASE("a text that differs from an earlier one in a few places takes about as much as these") {
  Rng rng(1);
  const std::string first = random_letters(rng, 2000, 256), second = random_letters(rng, 2000, 256);
  TextPacker packer;
  packer.pack(first + "uid-1" + second);
  const std::string text = first + "another-uid" + second;
  const PackedText packed = packer.pack(text);
  CHECK(unpacked(packed) == text);
  CHECK(packed.packed_size() < 50);
}

}  // namespace
}  // namespace kubeloop
