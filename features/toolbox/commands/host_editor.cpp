// Finds an editor, runs it on a copy at the user's terminal, and reads the copy again.
#include "features/toolbox/commands/host_editor.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "features/toolbox/commands/host_terminal.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxCopyNameBytes = 64;
constexpr std::string_view kPlainExtensions[] = {"conf", "json", "service", "sh", "toml", "txt", "yaml", "yml"};

// Neovim, nvi and the editors of busybox have no restricted mode, whatever they are called.
bool can_be_restricted(const fs::path& editor) {
  std::error_code ignored;
  const std::string real_name = fs::canonical(editor, ignored).filename();
  return real_name.starts_with(editor.filename() == "nano" ? "nano" : "vi");
}

// The one that was typed, or else another. Empty if there is none.
fs::path find_host_editor(const std::string& typed) {
  const char* first = typed == "nano" ? "nano" : typed == "vi" ? "vi" : "vim";
  const char* search = std::getenv("PATH");
  for (const char* name : {first, "vim", "vi", "nano"}) {
    for (auto folder : split(search ? search : "", ':')) {
      const fs::path path = fs::path(folder) / name;
      if (path.is_absolute() && access(path.c_str(), X_OK) == 0 && can_be_restricted(path)) return path;
    }
  }
  return {};
}

// The user means the simulated machine, so the editor runs no command and writes no file but the copy.
// Modelines would let the text set options. The user's vimrc may switch them on, so they go off again for the file.
std::vector<std::string> editor_command(const fs::path& editor, const fs::path& copy) {
  if (editor.filename() == "nano") return {editor, "--restricted", copy};
  const std::string refusal_of_other_files =
      fmt::format(R"(autocmd BufWriteCmd,FileWriteCmd,FileAppendCmd /\(*{}/{}$\)\@!* )"
                  R"(echoerr "kubeloop: only the opened file can be written; use :wq, and then cp")",
                  copy.parent_path().filename().string(), copy.filename().string());
  const std::string no_modelines = "set nomodeline | autocmd BufReadPre * set nomodeline modelines=0";
  return {editor, "-Z", "-n", "-i", "NONE", "--cmd", no_modelines, "-c", refusal_of_other_files, copy};
}

kubelet_sim::EditMessage refused_edit(std::string why) {
  return {std::move(why), "", ""};
}

kubelet_sim::EditMessage edit_copy(const fs::path& editor, const fs::path& copy, const std::string& before) {
  std::error_code error;
  if (!(std::ofstream(copy, std::ios::binary) << before << std::flush))
    return refused_edit("the copy cannot be written on your machine");
  if (!run_at_terminal(editor_command(editor, copy))) return refused_edit("the editor cannot be started");
  const bool is_file = fs::is_regular_file(fs::symlink_status(copy, error));
  if (!is_file || fs::file_size(copy, error) > kubelet_sim::kMaxEditedBytes)
    return refused_edit("the copy is gone or larger than 1 MiB, so the file stays as it was");
  auto text = read_text_file(copy);
  if (!text) return refused_edit("the copy cannot be read, so the file stays as it was");
  return {"", "", std::move(*text)};
}

}  // namespace

std::string name_of_edited_copy(std::string_view name) {
  const auto dot = name.rfind('.');
  const auto* extension = std::ranges::find(kPlainExtensions, dot == name.npos ? "" : name.substr(dot + 1));
  const bool is_plain = extension != std::end(kPlainExtensions);
  std::string stem(name.substr(0, std::min(is_plain ? dot : name.size(), kMaxCopyNameBytes)));
  for (char& c : stem) {
    const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    if (!is_letter && !is_digit(c) && (c != '-' || &c == stem.data())) c = '_';
  }
  return concatenated({stem.empty() ? "_" : stem, ".", is_plain ? *extension : "txt"});
}

kubelet_sim::EditMessage edit_on_host(const kubelet_sim::EditMessage& request) {
  if (request.name.empty()) return refused_edit("the request names no file");
  const fs::path editor = find_host_editor(request.editor);
  if (editor.empty()) return refused_edit("no editor found on your machine: install Vim or nano");
  std::error_code error;
  std::string folder = fs::absolute(fs::temp_directory_path(error) / "kubeloop-edit-XXXXXX", error);
  if (error || !mkdtemp(folder.data())) return refused_edit("cannot create a temporary directory on your machine");
  const std::string name = name_of_edited_copy(fs::path(request.name).filename().string());
  auto answer = edit_copy(editor, fs::path(folder) / name, request.text);
  fs::remove_all(folder, error);
  return answer;
}

}  // namespace kubeloop::cli
