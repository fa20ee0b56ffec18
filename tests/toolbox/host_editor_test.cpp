// What a node sends for the user's editor chooses neither a program, nor an argument, nor a path.
#include "features/toolbox/commands/host_editor.hpp"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <thread>

namespace kubeloop::cli {
namespace {

kubelet_sim::EditMessage edit_on_host(const kubelet_sim::EditMessage& request) {
  for (HostEdit edit(request);; std::this_thread::yield()) {
    if (const auto answer = edit.poll(); answer && answer->name != kubelet_sim::kEditGoesOn) return *answer;
  }
}

TEST_CASE("the copy for an editor has a harmless name") {
  CHECK(name_of_edited_copy("kube-apiserver.yaml") == "kube-apiserver.yaml");
  CHECK(name_of_edited_copy("../../.vimrc") == "_______vimrc.txt");
  CHECK(name_of_edited_copy("-c !sh.tar.gz") == "_c__sh_tar_gz.txt");
  CHECK(name_of_edited_copy(".sh") == "_.sh");
  CHECK(name_of_edited_copy(std::string(5000, 'a')).size() == 68);
}

TEST_CASE("the editor gets a private copy, and is one that can be restricted") {
  namespace fs = std::filesystem;
  std::string folder = fs::temp_directory_path() / "kubeloop-editors-XXXXXX";
  REQUIRE(mkdtemp(folder.data()));
  const std::string search = std::getenv("PATH");
  setenv("PATH", folder.c_str(), 1);
  std::ofstream(folder + "/nvim") << "#!/bin/sh\n";
  fs::permissions(folder + "/nvim", fs::perms::owner_all);
  fs::create_symlink("nvim", folder + "/vi");
  const auto without = edit_on_host({"vim", "f.yaml", ""});
  std::ofstream(folder + "/vim") << "#!/bin/sh\nfor last; do :; done\necho \"$*\" >> \"$last\"\n";
  fs::permissions(folder + "/vim", fs::perms::owner_all);
  const auto edited = edit_on_host({"/bin/sh", "/etc/f.yaml", "old\n"});
  setenv("PATH", search.c_str(), 1);
  fs::remove_all(folder);

  CHECK(without.editor == "no editor found on your machine: install Vim or nano");
  CHECK(edited.editor.empty());
  CHECK(edited.text.starts_with("old\n-Z -n -i NONE --cmd set nomodeline "));
  const std::string line = edited.text.substr(0, edited.text.rfind('\n'));
  const fs::path copy = line.substr(line.rfind(' ') + 1);
  CHECK(copy.filename() == "f.yaml");
  CHECK_FALSE(fs::exists(copy.parent_path()));
}

}  // namespace
}  // namespace kubeloop::cli
