// Changes a tree of files at random, saves it, and compares it with what a new tree is after the restore.
#include "libs/os/kernel/saved_files.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "libs/base/rng.hpp"

namespace kubeloop::kubelet_sim {
namespace {

FilePointer original_tree(std::size_t bytes = kMaxDiskBytes) {
  auto root = std::make_shared<File>(File::Kind::kFolder, std::make_shared<Space>(bytes), WallTime());
  for (const char* path : {"a/a/a", "a/a/b", "a/b", "b"}) root->add(path, File::Kind::kRegular, path);
  root->add("c", File::Kind::kFolder)->fill = [](File& folder) { folder.add("a", File::Kind::kProgram, "late"); };
  mark_original(*root);
  return root;
}

std::string whole_listing(File& file, const std::string& path = "") {
  std::string text = fmt::format("{} {} {:o} {} {} {} {:?}\n", path, static_cast<int>(file.kind), file.mode, file.user,
                                 file.modified.time_since_epoch().count(), file.size(), file.text());
  for (const auto& [name, entry] : file.entries()) text += whole_listing(*entry, fmt::format("{}/{}", path, name));
  return text;
}

// No time passes, as in virtual time, so the time of a file gives no change away.
void change_at_random(const FilePointer& root, Rng& rng) {
  const auto any_path = [&rng] {
    std::string path;
    for (auto depth = rng.below(3) + 1; depth > 0; --depth) path += "/" + rng.word(1, "abcd");
    return path;
  };
  FileSystem files(root);
  const std::string path = any_path();
  const auto file = files.find(path);
  const auto choice = rng.below(7);
  if (!file) {
    std::ignore = files.create(path, choice < 3 ? File::Kind::kFolder : File::Kind::kRegular, {}, WallTime());
  } else if (choice == 0) {
    std::ignore = files.remove(path, {});
  } else if (choice == 1) {
    file->mode ^= 1;
  } else if (choice == 2 || file->is_folder()) {
    ++file->user;
  } else if (choice == 3) {
    file->set_text(rng.word(file->text().size() | 1U, std::string_view("\0\xff x", 4)), WallTime());
  } else if (choice == 4) {
    file->pad(5);
  } else if (const auto to = files.look_up(any_path())) {
    to->folder->entries()[std::string(base_name(to->path))] = file;
    if (choice == 5) std::ignore = files.remove(path, {});
  }
}

FilePointer restored_tree(File& root, std::size_t bytes = kMaxDiskBytes) {
  auto next = original_tree(bytes);
  restore_file(*next, nlohmann::json::from_cbor(nlohmann::json::to_cbor(saved_file(root))));
  return next;
}

}  // namespace

TEST_CASE("a changed tree is the same after each of several restores, and its hash shows each change") {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    CAPTURE(seed);
    Rng rng(seed);
    auto root = original_tree();
    std::size_t visited = 0;
    for (int step = 1; step <= 30; ++step) {
      const std::string before = whole_listing(*restored_tree(*root));
      const auto hash = hash_of_changes(*root, visited);
      change_at_random(root, rng);
      const auto next = restored_tree(*root);
      if (whole_listing(*next) != before) REQUIRE(hash_of_changes(*root, visited) != hash);
      if (step % 10 == 0) REQUIRE(whole_listing(*std::exchange(root, next)) == whole_listing(*next));
    }
  }
}

TEST_CASE("a tree that was only read has nothing to save") {
  const auto root = original_tree();
  CHECK(whole_listing(*root).contains("late"));
  std::size_t visited = 0;
  CHECK(hash_of_changes(*root, visited) == 0);
  CHECK(saved_file(*root)["entries"].empty());
}

TEST_CASE("a restore keeps hard links, needs no free space, and removes what was added since the save") {
  const auto root = original_tree();
  root->entries()["second"] = root->add("first", File::Kind::kRegular, "text");
  const auto next = restored_tree(*root, 0);
  CHECK(next->entries().at("first") == next->entries().at("second"));
  next->add("a/a/added", File::Kind::kRegular);
  restore_file(*next, saved_file(*root));
  CHECK(whole_listing(*next) == whole_listing(*root));
}

}  // namespace kubeloop::kubelet_sim
