// Finds an editor, runs it on a copy at the user's terminal, and reads the copy whenever that is saved.
#include "features/toolbox/commands/host_editor.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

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

HostEdit::HostEdit(const kubelet_sim::EditMessage& request) : sent_text_(request.text) {
  refusal_ = start(request);
}

HostEdit::~HostEdit() {  // NOLINT(bugprone-exception-escape): only a lack of memory throws
  if (editor_) {
    editor_.reset();
    if (const auto last = read_copy(); last.editor.empty() && last.text != sent_text_) {
      std::fputs(("kubeloop: the connection has ended; your text is in " + copy_.string() + "\n").c_str(), stderr);
      return;
    }
  }
  std::error_code ignored;
  if (!folder_.empty()) fs::remove_all(folder_, ignored);
}

std::string HostEdit::start(const kubelet_sim::EditMessage& request) {
  if (request.name.empty()) return "the request names no file";
  const fs::path editor = find_host_editor(request.editor);
  if (editor.empty()) return "no editor found on your machine: install Vim or nano";
  std::error_code error;
  std::string folder = fs::absolute(fs::temp_directory_path(error) / "kubeloop-edit-XXXXXX", error);
  if (error || !mkdtemp(folder.data())) return "cannot create a temporary directory on your machine";
  folder_ = folder;
  copy_ = folder_ / name_of_edited_copy(fs::path(request.name).filename().string());
  if (!(std::ofstream(copy_, std::ios::binary) << request.text << std::flush))
    return "the copy cannot be written on your machine";
  editor_.emplace(editor_command(editor, copy_), "");
  return "";
}

kubelet_sim::EditMessage HostEdit::read_copy() const {
  std::error_code error;
  const bool is_file = fs::is_regular_file(fs::symlink_status(copy_, error));
  if (!is_file || fs::file_size(copy_, error) > kubelet_sim::kMaxEditedBytes)
    return refused_edit("the copy is gone or larger than 1 MiB, so the file stays as it was");
  auto text = read_text_file(copy_);
  if (!text) return refused_edit("the copy cannot be read, so the file stays as it was");
  return {"", "", std::move(*text)};
}

std::optional<kubelet_sim::EditMessage> HostEdit::poll() {
  if (!editor_) return refused_edit(refusal_);
  if (editor_->has_ended()) {
    const bool has_run = editor_->wait().has_value();
    editor_.reset();
    return has_run ? read_copy() : refused_edit("the editor cannot be started");
  }
  std::error_code ignored;
  const Version version{fs::last_write_time(copy_, ignored), fs::file_size(copy_, ignored)};
  // While the version changes from one call to the next, the editor may still be writing.
  if (std::exchange(seen_version_, version) != version || std::exchange(sent_version_, version) == version)
    return std::nullopt;
  auto saved = read_copy();
  if (!saved.editor.empty() || std::exchange(sent_text_, saved.text) == saved.text) return std::nullopt;
  saved.name = kubelet_sim::kEditGoesOn;
  return saved;
}

}  // namespace kubeloop::cli
